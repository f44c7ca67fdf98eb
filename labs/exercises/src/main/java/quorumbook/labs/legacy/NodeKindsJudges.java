package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;

/** Judges revision 1 of {@code zookeeper/node-kinds}, which compared the last prediction with the tree even while the session was open. */
final class NodeKindsJudges {
    private static final List<String> KINDS =
            List.of("persistent", "persistent-sequential", "ephemeral", "ephemeral-sequential");
    private static final long CONTAINER = Long.MIN_VALUE;
    private static final Note<Long> CREATIONS = Note.number("creations");
    private static final Note<List<String>> CHILD = Note.words("child ", " ");
    private static final Question<List<String>> KINDS_LEFT_AFTER_CLOSE = new Question<>(
            "left-after-close",
            "Which kinds of the four are left once their session is closed?",
            AnswerType.of(
                    "some of persistent, persistent-sequential, ephemeral, ephemeral-sequential",
                    "persistent ephemeral-sequential",
                    NodeKindsJudges::parse));

    private record Child(String path, long owner, long czxid, boolean isSequential) {
        String kind() {
            return KINDS.get((owner == 0 ? 0 : 2) + (isSequential ? 1 : 0));
        }
    }

    private NodeKindsJudges() {}

    static Map<String, Judge> judges() {
        return Map.of("you-foretold-what-stays", NodeKindsJudges::judgeRemainingKindsPrediction);
    }

    private static Verdict judgeRemainingKindsPrediction(Evidence evidence) {
        Prediction<List<String>> prediction = KINDS_LEFT_AFTER_CLOSE.readAtStep(
                evidence, answer -> kinds(childrenAt(answer, evidence)).equals(KINDS));
        List<Child> remainingChildren = childrenAt(prediction.event(), evidence).stream()
                .filter(child -> evidence.tree()
                        .find(child.path())
                        .filter(znode -> znode.czxid() == child.czxid())
                        .isPresent())
                .toList();
        require(
                remainingChildren.stream()
                        .allMatch(child -> child.owner() == 0
                                || evidence.last(Event.SessionsSeen.class)
                                        .alive()
                                        .contains(child.owner())),
                "the session has ended, and its znodes are still being removed");
        return prediction.compare(kinds(remainingChildren), "left: {0}", kinds(remainingChildren));
    }

    /** The children that existed at the time of the answer. Container znodes are left out, because they are none of the four kinds. */
    private static List<Child> childrenAt(Event.Predicted answer, Evidence evidence) {
        String parent = evidence.given("parent") + "/";
        int initialCreationCount = evidence.given().number("created");
        List<String> created = evidence.all(Event.ZnodeChanged.class).stream()
                .filter(event ->
                        event.change() == Event.Change.CREATED && event.path().matches(Pattern.quote(parent) + "[^/]*"))
                .map(event -> event.path().substring(parent.length()))
                .limit(Math.max(0, CREATIONS.in(answer).orElse(-1L) - initialCreationCount))
                .toList();
        return created.stream()
                .flatMap(name -> CHILD.of(name).in(answer).stream()
                        .map(stat -> new Child(
                                parent + name,
                                Long.parseLong(stat.get(0)),
                                Long.parseLong(stat.get(1)),
                                name.endsWith("%010d".formatted(initialCreationCount + created.lastIndexOf(name))))))
                .filter(child -> child.owner() != CONTAINER)
                .toList();
    }

    private static List<String> kinds(List<Child> children) {
        return KINDS.stream()
                .filter(kind -> children.stream().map(Child::kind).anyMatch(kind::equals))
                .toList();
    }

    private static Optional<List<String>> parse(String answer) {
        List<String> words = AnswerType.words(answer.replace('_', '-'));
        boolean isReadable =
                !words.isEmpty() && words.stream().allMatch(word -> word.matches("none|and") || KINDS.contains(word));
        return isReadable ? Optional.of(KINDS.stream().filter(words::contains).toList()) : Optional.empty();
    }
}
