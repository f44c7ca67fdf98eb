package quorumbook.lessons.figure;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A drawing in a lesson that the reader steps through. Its elements refer to rows by index, so replacing its texts cannot change its
 * structure.
 *
 * @param start the state before the first step, without a caption
 * @param frames the complete state after each step
 */
public record Figure(Kind kind, String title, Frame start, List<Frame> frames) {
    /** Matches a natural-language word, but not a technical token such as zk1, 0x8, ISR, NodeDeleted, /a/b, acks=all or get(). */
    private static final Pattern WORD =
            Pattern.compile("(?<![\\w./${=-])\\p{L}[\\p{Ll}\\p{Lo}]++(?:-\\p{Ll}++)*+(?![\\w/=-]|\\(|\\.\\w)");

    public enum Kind {
        LANES,
        LOGS,
        TREE,
        SERVERS,
        TIMELINE,
        ASSIGNMENT;

        /** The word that names this kind in the first line of the fence. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The state after one step.
     *
     * @param caption inline Markdown
     * @param rows every row of the figure, in the same order in every frame
     * @param events what this step adds to the lanes
     */
    public record Frame(String caption, List<Row> rows, List<Mark> marks, List<Group> groups, List<Event> events) {}

    /**
     * One row of a figure: a lane of a sequence diagram, a log, a znode, a server, a timeline's row, or an owner of assigned items.
     *
     * @param name the row's name; for a znode, its path
     * @param items cells, bars or assigned items; a server's note or a znode's value is one item
     */
    public record Row(String name, String status, Role role, List<Item> items, Change change) {
        /** Whether the row is drawn in this frame. A row is drawn once more in the step that removes it. */
        public boolean isShown() {
            return change != Change.ABSENT;
        }
    }

    /** How a row is drawn. Except for {@link #AXIS}, the role follows from the first word of the row's English status. */
    public enum Role {
        ORDINARY,
        LEADER,
        DOWN,
        PAUSED,
        ISOLATED,
        EPHEMERAL,
        WATCHED,
        /** The row of offsets or zxids that is drawn above the logs. */
        AXIS;

        public boolean isOutOfService() {
            return this == DOWN || this == PAUSED || this == ISOLATED;
        }
    }

    /** How a step has changed a row. */
    public enum Change {
        NONE,
        ADDED,
        /** The status has changed, and perhaps the items too. */
        STATUS,
        ITEMS,
        REMOVED,
        ABSENT
    }

    /**
     * One element of a row, such as a log's cell or a timeline's bar.
     *
     * @param from the column of a cell, or the time at which a bar begins
     * @param to the end of the element; equal to {@code from} for a point in time and for a boundary between log segments
     * @param epoch the epoch of a cell; empty if it has none
     */
    public record Item(String text, Shape shape, int from, int to, String epoch, boolean isNew) {}

    public enum Shape {
        PLAIN,
        UNSAFE,
        DISCARDED,
        BOUNDARY,
        MOMENT
    }

    /** A labelled position in the figure. {@code at} is a number of columns, or a time. */
    public record Mark(String label, int at, boolean isNew) {}

    /** A labelled group of rows, which are given by their indexes in ascending order. */
    public record Group(String label, List<Integer> rows, boolean isNew) {}

    /** A message, note or change of status in a lane. {@code to} has the receiving lanes, and is empty unless this is a message. */
    public record Event(Type type, int lane, List<Integer> to, String label) {
        public enum Type {
            MESSAGE,
            LOST_MESSAGE,
            NOTE,
            /** The label is the lane's new status, and may be empty. */
            STATUS
        }
    }

    /** The same figure with every text replaced. */
    public Figure withTexts(UnaryOperator<String> replace) {
        return new Replacement(replace, replace, replace, replace).applyTo(this);
    }

    /** Translates the title, the captions and all labels that contain words. Paths and the cells of logs stay unchanged. */
    public Figure translated(UnaryOperator<String> translate) {
        UnaryOperator<String> label = text -> WORD.matcher(text).find() ? translate.apply(text) : text;
        UnaryOperator<String> keep = UnaryOperator.identity();
        return new Replacement(translate, label, kind == Kind.TREE ? keep : label, kind == Kind.LOGS ? keep : label)
                .applyTo(this);
    }

    /** Returns all distinct texts of the figure. */
    public List<String> texts() {
        Set<String> texts = new LinkedHashSet<>();
        withTexts(text -> {
            texts.add(text);
            return text;
        });
        texts.remove("");
        return new ArrayList<>(texts);
    }

    /** The title and the captions, which can be read without the drawing. */
    public List<String> sentences() {
        return Stream.concat(Stream.of(title), frames.stream().map(Frame::caption))
                .toList();
    }

    private record Replacement(
            UnaryOperator<String> sentence,
            UnaryOperator<String> label,
            UnaryOperator<String> name,
            UnaryOperator<String> item) {
        Figure applyTo(Figure figure) {
            return new Figure(
                    figure.kind,
                    sentence.apply(figure.title),
                    applyTo(figure.start),
                    each(figure.frames, this::applyTo));
        }

        private Frame applyTo(Frame frame) {
            return new Frame(
                    frame.caption.isEmpty() ? "" : sentence.apply(frame.caption),
                    each(frame.rows, this::applyTo),
                    each(frame.marks, old -> new Mark(label.apply(old.label), old.at, old.isNew)),
                    each(frame.groups, old -> new Group(label.apply(old.label), old.rows, old.isNew)),
                    each(frame.events, old -> new Event(old.type, old.lane, old.to, label.apply(old.label))));
        }

        private Row applyTo(Row row) {
            return new Row(
                    name.apply(row.name),
                    label.apply(row.status),
                    row.role,
                    each(
                            row.items,
                            old -> new Item(item.apply(old.text), old.shape, old.from, old.to, old.epoch, old.isNew)),
                    row.change);
        }

        private static <T> List<T> each(List<T> list, UnaryOperator<T> replace) {
            return list.stream().map(replace).toList();
        }
    }
}
