package quorumbook.lessons.figure;

import static quorumbook.lessons.figure.FigureMistake.requireAtMost;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.lessons.figure.Figure.Item;
import quorumbook.lessons.figure.Figure.Shape;

/**
 * Parses the text after the colon in a figure's row, such as a log's cells or a timeline's bars. Each kind of figure has its own syntax.
 */
final class RowContentParser {
    static final int MAX_TIME = 30;
    static final int MAX_CELLS = 14;

    private static final Pattern CELL = Pattern.compile("(~?)(.+?)(\\??)(?:@(\\d+))?(\\??)");
    private static final Pattern BAR = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?(?: +(.*))?");

    private RowContentParser() {}

    static List<Item> parse(Figure.Kind kind, String content) throws FigureMistake {
        if (content.isEmpty()) {
            return List.of();
        }
        return switch (kind) {
            case LOGS -> cells(content);
            case TIMELINE -> bars(content);
            case ASSIGNMENT -> list(content);
            case LANES, TREE, SERVERS -> List.of(plain(requireAtMost(40, "content", content)));
        };
    }

    private static Item plain(String text) {
        return new Item(text, Shape.PLAIN, 0, 0, "", false);
    }

    private static List<Item> list(String content) throws FigureMistake {
        List<Item> items = new ArrayList<>();
        for (String item : content.split(" *, *")) {
            items.add(plain(requireAtMost(24, "item", item)));
        }
        requireAtMost(12, "items in a row", items.size());
        return items;
    }

    private static List<Item> cells(String content) throws FigureMistake {
        List<Item> cells = new ArrayList<>();
        int column = 0;
        for (String word : content.split(" +")) {
            Matcher cell = CELL.matcher(word);
            if (word.equals("|")) {
                cells.add(new Item("", Shape.BOUNDARY, column, column, "", false));
                continue;
            }
            if (!word.equals("_") && cell.matches()) {
                boolean isUnsafe = !(cell.group(3) + cell.group(5)).isEmpty();
                Shape shape = !cell.group(1).isEmpty() ? Shape.DISCARDED : isUnsafe ? Shape.UNSAFE : Shape.PLAIN;
                String epoch = cell.group(4) == null ? "" : cell.group(4);
                cells.add(new Item(requireAtMost(12, "cell", cell.group(2)), shape, column, column + 1, epoch, false));
            }
            column++;
        }
        requireAtMost(MAX_CELLS, "cells in a row", column);
        return cells;
    }

    private static List<Item> bars(String content) throws FigureMistake {
        List<Item> bars = new ArrayList<>();
        for (String barText : content.split(" *, *(?=\\d)")) {
            Item bar = bar(barText);
            if (bar.shape() == Shape.PLAIN
                    && bars.stream()
                            .anyMatch(other -> other.shape() == Shape.PLAIN
                                    && other.from() < bar.to()
                                    && bar.from() < other.to())) {
                throw new FigureMistake(
                        "the bar '" + barText + "' overlaps another bar of its row", "put it in a row of its own");
            }
            bars.add(bar);
        }
        return bars;
    }

    private static Item bar(String barText) throws FigureMistake {
        Matcher bar = BAR.matcher(barText);
        if (!bar.matches()) {
            throw new FigureMistake(
                    "'" + barText + "' is neither a bar nor a moment", "FROM-TO label or AT label: 0-6 alive, 9 crash");
        }
        boolean isPointInTime = bar.group(2) == null;
        int from = Integer.parseInt(bar.group(1));
        int to = isPointInTime ? from : Integer.parseInt(bar.group(2));
        if (to > MAX_TIME || (!isPointInTime && to <= from)) {
            throw new FigureMistake(
                    "'" + barText + "' does not fit the time line",
                    "times from 0 to " + MAX_TIME + ", and a bar that ends after it begins");
        }
        String label = requireAtMost(60, "label", bar.group(3) == null ? "" : bar.group(3));
        return new Item(label, isPointInTime ? Shape.MOMENT : Shape.PLAIN, from, to, "", false);
    }
}
