package quorumbook.lessons.figure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import quorumbook.lessons.figure.Figure.Change;
import quorumbook.lessons.figure.Figure.Event;
import quorumbook.lessons.figure.Figure.Frame;
import quorumbook.lessons.figure.Figure.Group;
import quorumbook.lessons.figure.Figure.Item;
import quorumbook.lessons.figure.Figure.Mark;
import quorumbook.lessons.figure.Figure.Role;
import quorumbook.lessons.figure.Figure.Row;

/** The mutable state of a figure while one step is parsed. Unlike a {@link Frame}, it refers to rows by name. */
final class Scene {
    final Map<String, Row> rows = new LinkedHashMap<>();
    final Map<String, Integer> marks = new LinkedHashMap<>();
    final Map<String, List<String>> groups = new LinkedHashMap<>();
    final List<NamedEvent> events = new ArrayList<>();
    private final String caption;

    record NamedEvent(Event.Type type, String lane, List<String> to, String label) {}

    Scene(String caption) {
        this.caption = caption;
    }

    /** Creates the next step's scene, which inherits the rows, marks and groups, but not the events. */
    Scene next(String nextCaption) {
        Scene next = new Scene(nextCaption);
        next.rows.putAll(rows);
        next.marks.putAll(marks);
        next.groups.putAll(groups);
        return next;
    }

    /** Builds this step's frame. {@code names} lists all rows of the figure, in the order in which they are drawn. */
    Frame frame(Scene before, List<String> names) {
        List<Mark> allMarks = new ArrayList<>();
        marks.forEach((label, at) -> allMarks.add(new Mark(label, at, !at.equals(before.marks.get(label)))));
        List<Group> allGroups = new ArrayList<>();
        groups.forEach((label, members) -> {
            List<Integer> present =
                    indexes(members.stream().filter(rows::containsKey).toList(), names);
            if (!present.isEmpty()) {
                allGroups.add(new Group(label, present, !members.equals(before.groups.get(label))));
            }
        });
        return new Frame(
                caption,
                names.stream().map(name -> row(name, before)).toList(),
                List.copyOf(allMarks),
                List.copyOf(allGroups),
                events.stream()
                        .map(each ->
                                new Event(each.type, names.indexOf(each.lane), indexes(each.to, names), each.label))
                        .toList());
    }

    private static List<Integer> indexes(List<String> selectedNames, List<String> names) {
        return selectedNames.stream().map(names::indexOf).distinct().sorted().toList();
    }

    private Row row(String name, Scene before) {
        Row now = rows.get(name);
        Row old = before.rows.get(name);
        if (now == null) {
            return old == null
                    ? new Row(name, "", Role.ORDINARY, List.of(), Change.ABSENT)
                    : new Row(name, old.status(), old.role(), old.items(), Change.REMOVED);
        }
        List<Item> oldItems = old == null ? List.of() : old.items();
        List<Item> items = now.items().stream()
                .map(item -> new Item(
                        item.text(), item.shape(), item.from(), item.to(), item.epoch(), !oldItems.contains(item)))
                .toList();
        return new Row(name, now.status(), now.role(), items, old == null ? Change.ADDED : change(old, now));
    }

    private static Change change(Row old, Row now) {
        if (!old.status().equals(now.status())) {
            return Change.STATUS;
        }
        return old.items().equals(now.items()) ? Change.NONE : Change.ITEMS;
    }
}
