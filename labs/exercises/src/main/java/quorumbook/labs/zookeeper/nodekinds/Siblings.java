package quorumbook.labs.zookeeper.nodekinds;

import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Subtree;

/**
 * All children ever created under the exercise's parent znode, in order. A sequential child's number is the count of earlier creations.
 *
 * @param setUpCreations how many children the set-up created and deleted; the last of them was sequential
 * @param names the children created since the set-up
 */
record Siblings(String parent, int setUpCreations, List<String> names) {
    private static final Note<Long> CREATIONS = Note.number("creations");

    /** A child's ephemeralOwner and czxid. There is one note per child name. */
    private static final Note<List<String>> CHILD = Note.words("child ", " ");

    private static final long CONTAINER = Long.MIN_VALUE;

    enum Kind {
        PERSISTENT,
        PERSISTENT_SEQUENTIAL,
        EPHEMERAL,
        EPHEMERAL_SEQUENTIAL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A child znode. {@code owner} is its ephemeralOwner, and {@code kind} is empty for a container znode. */
    record Child(String name, long owner, long czxid, Optional<Kind> kind) {
        boolean isEphemeral() {
            return kind.isPresent() && owner != 0;
        }

        @Override
        public String toString() {
            return name + " (" + kind.map(Kind::toString).orElse("another kind") + ")";
        }
    }

    /** Reads the children from the history. Ends the check as unknown if the exercise's watch missed a creation. */
    static Siblings of(Evidence evidence) {
        String parent = evidence.given("parent");
        int setUpCreations = evidence.given().number("created");
        List<String> names = evidence.all(Event.ZnodeChanged.class).stream()
                .filter(event -> event.change() == Event.Change.CREATED
                        && event.path().matches(Pattern.quote(parent) + "/[^/]*"))
                .map(event -> event.path().substring(parent.length() + 1))
                .toList();
        if (creations(evidence.tree()) != setUpCreations + names.size()) {
            throw stopWith(unknownThen(
                    "/reset starts again", "the lab's watch missed znodes that were created under {0}", parent));
        }
        return new Siblings(parent, setUpCreations, names);
    }

    static Map<String, String> situation(Event.TreeSeen seen) {
        Subtree tree = new Subtree(seen);
        Map<String, String> situation = new LinkedHashMap<>();
        CREATIONS.put(situation, creations(tree));
        tree.children()
                .forEach(child -> CHILD.of(tree.name(child))
                        .put(situation, List.of(Long.toString(child.ephemeralOwner()), Long.toString(child.czxid()))));
        return situation;
    }

    /** The number of children ever created. The cversion that clients see counts both creations and deletions (DataNode.copyStat). */
    private static long creations(Subtree tree) {
        return (tree.find(tree.root()).map(Znode::childrenVersion).orElse(0)
                        + tree.children().size())
                / 2;
    }

    static int creationsAt(Event.Predicted prediction) {
        return CREATIONS.in(prediction).orElse(-1L).intValue();
    }

    static boolean existedAt(Event.Predicted prediction, String name) {
        return CHILD.of(name).in(prediction).isPresent();
    }

    /** The children at the moment of the prediction. */
    List<Child> childrenAt(Event.Predicted prediction) {
        List<String> created =
                names.subList(0, Math.max(0, Math.min(creationsAt(prediction) - setUpCreations, names.size())));
        return created.stream()
                .distinct()
                .sorted()
                .flatMap(name -> CHILD
                        .of(name)
                        .in(prediction)
                        .map(stat -> child(
                                name,
                                setUpCreations + created.lastIndexOf(name),
                                Long.parseLong(stat.get(0)),
                                Long.parseLong(stat.get(1))))
                        .stream())
                .toList();
    }

    boolean wasRemovedBefore(Event.Predicted prediction, String name) {
        return setUpCreations + names.lastIndexOf(name) < creationsAt(prediction) && !existedAt(prediction, name);
    }

    /** The children that still exist, and those that the end of a session has removed. */
    List<Child> notDeletedByHand(Evidence evidence) {
        Map<Long, Long> sessionByLastZxid = new HashMap<>();
        for (Event.Noted noted : evidence.all(Event.Noted.class)) {
            NodeKinds.SESSION_END
                    .subjectOf(noted)
                    .ifPresent(hex -> sessionByLastZxid.put(
                            NodeKinds.SESSION_END.read(noted),
                            Long.parseUnsignedLong(hex.substring("0x".length()), 16)));
        }
        List<Child> children = new ArrayList<>();
        for (String name : names.stream().distinct().toList()) {
            String path = parent + "/" + name;
            Map<Event.Change, Long> lastZxid = new EnumMap<>(Event.Change.class);
            evidence.all(Event.ZnodeChanged.class).stream()
                    .filter(event -> event.path().equals(path))
                    .forEach(event -> lastZxid.put(event.change(), event.zxid()));
            evidence.tree()
                    .find(path)
                    .map(Znode::ephemeralOwner)
                    .or(() -> Optional.ofNullable(lastZxid.get(Event.Change.DELETED))
                            .map(sessionByLastZxid::get))
                    .ifPresent(owner -> children.add(child(
                            name,
                            setUpCreations + names.lastIndexOf(name),
                            owner,
                            Objects.requireNonNull(lastZxid.get(Event.Change.CREATED)))));
        }
        return children;
    }

    private Child child(String name, int number, long owner, long czxid) {
        Kind persistent = isSequential(number) ? Kind.PERSISTENT_SEQUENTIAL : Kind.PERSISTENT;
        Kind ephemeral = isSequential(number) ? Kind.EPHEMERAL_SEQUENTIAL : Kind.EPHEMERAL;
        return new Child(
                name,
                owner,
                czxid,
                owner == CONTAINER ? Optional.empty() : Optional.of(owner == 0 ? persistent : ephemeral));
    }

    /** The name of the child that had {@code number} creations before it. */
    Optional<String> nameOfCreation(int number) {
        return number >= setUpCreations && number < setUpCreations + names.size()
                ? Optional.of(names.get(number - setUpCreations))
                : Optional.empty();
    }

    /** Whether the learner answered after the newest child, a sequential znode, was deleted, and created a sequential child next. */
    boolean wasTriedAfterDelete(Event.Predicted answer) {
        int next = creationsAt(answer);
        return isSequential(next)
                && nameOfCreation(next - 1)
                        .map(name -> isSequential(next - 1) && !existedAt(answer, name))
                        .orElse(true);
    }

    /** Whether the learner answered after creating a non-sequential child, and created a sequential child next. */
    boolean wasTriedAfterPlain(Event.Predicted answer) {
        int next = creationsAt(answer);
        return isSequential(next) && next > setUpCreations && !isSequential(next - 1);
    }

    boolean isSequential(int number) {
        return nameOfCreation(number)
                .filter(name -> name.endsWith(suffix(number)))
                .isPresent();
    }

    boolean isNumberedByHand(int number) {
        return names.get(number - setUpCreations).matches(".*\\d{10}") && !isSequential(number);
    }

    static String suffix(int number) {
        return "%010d".formatted(number);
    }
}
