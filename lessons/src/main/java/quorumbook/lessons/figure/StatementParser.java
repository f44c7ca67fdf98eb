package quorumbook.lessons.figure;

import static quorumbook.lessons.figure.FigureMistake.requireAtMost;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.lessons.figure.Figure.Change;
import quorumbook.lessons.figure.Figure.Event;
import quorumbook.lessons.figure.Figure.Item;
import quorumbook.lessons.figure.Figure.Kind;
import quorumbook.lessons.figure.Figure.Role;
import quorumbook.lessons.figure.Figure.Row;

/** Parses the lines of a figure that change its state, and applies them to a {@link Scene}. */
final class StatementParser {
    private static final Pattern REMOVE = Pattern.compile("remove +([^:]+)");
    private static final Pattern MARK = Pattern.compile("mark +(.+?) *: *([^:]*)");
    private static final Pattern GROUP = Pattern.compile("group +([^\\[]+?) *: *([^:]+)");
    private static final Pattern MESSAGE = Pattern.compile("([^:\\[]+?) +-([>x]) +([^:]+?) *(?:: *(.*))?");
    private static final Pattern ROW = Pattern.compile("([^:,\\[\\]]+?) *(?:\\[([^]]*)])? *(?:: *(.*))?");
    private static final Pattern PATH = Pattern.compile("/|(/[^/]+)+");
    private static final int MAX_LABEL_LENGTH = 48;

    private final Kind kind;
    private final Set<String> names = new LinkedHashSet<>();
    private int eventCount;

    StatementParser(Kind kind) {
        this.kind = kind;
    }

    /** All rows, in the order of their first use. In a tree, the descendants of a znode follow it. */
    List<String> names() {
        List<String> ordered = new ArrayList<>();
        for (String name : names) {
            int at = ordered.size();
            String parent = name.substring(0, Math.max(0, name.lastIndexOf('/')));
            while (kind == Kind.TREE && at > 0 && !isWithin(ordered.get(at - 1), parent)) {
                at--;
            }
            ordered.add(kind == Kind.TREE && name.equals("/") ? 0 : at, name);
        }
        return ordered;
    }

    private static boolean isWithin(String path, String ancestor) {
        return path.equals(ancestor) || path.startsWith(ancestor + "/");
    }

    void apply(String line, Scene scene) throws FigureMistake {
        Matcher remove = REMOVE.matcher(line);
        Matcher mark = MARK.matcher(line);
        Matcher group = GROUP.matcher(line);
        Matcher message = MESSAGE.matcher(line);
        Matcher row = ROW.matcher(line);
        if (remove.matches()) {
            remove(remove.group(1), scene);
        } else if (mark.matches()) {
            mark(mark.group(1), mark.group(2), scene);
        } else if (group.matches() && isGroup(group, scene)) {
            scene.groups.put(
                    requireAtMost(MAX_LABEL_LENGTH, "label", group.group(1)), requireRows(group.group(2), scene));
            requireAtMost(4, "groups", scene.groups.size());
        } else if (message.matches()) {
            message(message, scene);
        } else if (row.matches()) {
            row(row, scene);
        } else {
            throw new FigureMistake(
                    "'" + line + "' is not a line of a figure",
                    "NAME [status]: content, where the name has none of : , [ ]");
        }
    }

    /** Distinguishes a group statement from a row whose name begins with "group", such as "group coordinator". */
    private boolean isGroup(Matcher group, Scene scene) {
        return switch (kind) {
            case LANES, TREE, TIMELINE -> false;
            case LOGS -> scene.rows.keySet().containsAll(split(group.group(2)));
            case SERVERS, ASSIGNMENT -> !scene.rows.containsKey("group " + group.group(1));
        };
    }

    private void remove(String what, Scene scene) throws FigureMistake {
        if (what.matches("(mark|group) .+") && !scene.rows.containsKey(what)) {
            Map<String, ?> labelled = what.startsWith("mark") ? scene.marks : scene.groups;
            if (labelled.remove(what.replaceFirst("\\w+ +", "")) == null) {
                throw new FigureMistake("there is no " + what + " to remove", oneOf(labelled.keySet()));
            }
            return;
        }
        for (String name : requireRows(what, scene)) {
            scene.rows.keySet().removeIf(each -> kind == Kind.TREE ? isWithin(each, name) : each.equals(name));
        }
    }

    private void mark(String label, String at, Scene scene) throws FigureMistake {
        if (kind != Kind.LOGS && kind != Kind.TIMELINE) {
            throw new FigureMistake("only logs and timeline figures have marks", "a status: NAME [status]");
        }
        int last = kind == Kind.LOGS ? RowContentParser.MAX_CELLS : RowContentParser.MAX_TIME;
        if (!at.matches("\\d{1,4}") || Integer.parseInt(at) > last) {
            throw new FigureMistake("'" + at + "' is not a place for a mark", "a whole number from 0 to " + last);
        }
        scene.marks.put(requireAtMost(MAX_LABEL_LENGTH, "label", label), Integer.parseInt(at));
        requireAtMost(4, "marks", scene.marks.size());
    }

    private void message(Matcher message, Scene scene) throws FigureMistake {
        if (kind != Kind.LANES) {
            throw new FigureMistake("only a lanes figure has messages", "```figure lanes, or NAME [status]: content");
        }
        List<String> from = requireRows(message.group(1), scene);
        List<String> to = requireRows(message.group(3), scene);
        if (from.stream().anyMatch(to::contains)) {
            throw new FigureMistake("a lane cannot send a message to itself", "a note: " + from.get(0) + ": text");
        }
        Event.Type type = message.group(2).equals("x") ? Event.Type.LOST_MESSAGE : Event.Type.MESSAGE;
        for (String sender : from) {
            event(new Scene.NamedEvent(type, sender, to, Objects.requireNonNullElse(message.group(4), "")), scene);
        }
    }

    private void event(Scene.NamedEvent event, Scene scene) throws FigureMistake {
        requireAtMost(MAX_LABEL_LENGTH, "label", event.label());
        scene.events.add(event);
        requireAtMost(16, "messages and notes", ++eventCount);
    }

    private void row(Matcher line, Scene scene) throws FigureMistake {
        String name = line.group(1);
        String content = line.group(3);
        boolean isNote = kind == Kind.LANES && content != null && !content.isEmpty();
        if (isNote) {
            requireRows(name, scene);
        }
        boolean isNew = !scene.rows.containsKey(name);
        Row old = existingOrAdded(name, scene);
        String status = line.group(2) == null
                ? old.status()
                : requireAtMost(40, "status", line.group(2).strip());
        List<Item> items = content == null || isNote ? old.items() : RowContentParser.parse(kind, content);
        scene.rows.put(name, new Row(name, status, role(name, status), items, Change.NONE));
        if (kind == Kind.LANES && !isNew && !status.equals(old.status())) {
            scene.events.add(new Scene.NamedEvent(Event.Type.STATUS, name, List.of(), status));
        }
        if (isNote) {
            event(new Scene.NamedEvent(Event.Type.NOTE, name, List.of(), line.group(3)), scene);
        }
    }

    private Row existingOrAdded(String name, Scene scene) throws FigureMistake {
        if (kind == Kind.TREE) {
            if (!PATH.matcher(name).matches()) {
                throw new FigureMistake("'" + name + "' is not the path of a znode", "a path such as /workers/a");
            }
            int slash = name.lastIndexOf('/');
            requireAtMost(40, "name", name.substring(slash + 1));
            if (slash > 0) {
                existingOrAdded(name.substring(0, slash), scene);
            }
        } else if (name.contains("->")) {
            throw new FigureMistake(
                    "'" + name + "' is not a name", "a message has spaces around its arrow: a -> b: label");
        } else {
            requireAtMost(24, "name", name);
        }
        if (names.add(name)) {
            requireAtMost(maxRows(), kind == Kind.LANES ? "lanes" : "rows", names.size());
        }
        return scene.rows.computeIfAbsent(name, any -> new Row(name, "", Role.ORDINARY, List.of(), Change.NONE));
    }

    private int maxRows() {
        return switch (kind) {
            case LANES -> 5;
            case TREE -> 14;
            case SERVERS -> 7;
            case LOGS, TIMELINE, ASSIGNMENT -> 8;
        };
    }

    private Role role(String name, String status) {
        if (kind == Kind.LOGS && name.matches("offset|zxid")) {
            return Role.AXIS;
        }
        return switch (status.toLowerCase(Locale.ROOT).replaceFirst("\\W.*", "")) {
            case "leader", "active" -> Role.LEADER;
            case "down", "expired" -> Role.DOWN;
            case "paused" -> Role.PAUSED;
            case "isolated" -> Role.ISOLATED;
            case "ephemeral" -> Role.EPHEMERAL;
            case "watch", "watched" -> Role.WATCHED;
            default -> Role.ORDINARY;
        };
    }

    private List<String> requireRows(String list, Scene scene) throws FigureMistake {
        for (String name : split(list)) {
            if (!scene.rows.containsKey(name)) {
                throw new FigureMistake(
                        "there is no %s '%s'".formatted(kind == Kind.LANES ? "lane" : "row", name),
                        oneOf(scene.rows.keySet()));
            }
        }
        return split(list);
    }

    private static List<String> split(String list) {
        return List.of(list.strip().split(" *, *", -1));
    }

    private static String oneOf(Set<String> known) {
        return known.isEmpty() ? "add it in an earlier line" : "one of: " + String.join(", ", known);
    }
}
