package quorumbook.labs.kafka;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;

/**
 * The learner's own two kills: each time the learner says who is in sync, the lab remembers who is, so that the answers show
 * that the first dead broker had left the ISR before the second one died.
 */
final class ByHand {
    /** The question after so many kills. */
    static final List<String> QUESTIONS = List.of("in-sync-1", "in-sync-2");

    private static final String KILLED = "killed";

    private ByHand() {}

    /** Whether it names brokers by their numbers. */
    static boolean isReadable(String answer) {
        return brokers(answer).stream().allMatch(word -> word.matches("[1-" + NMinusOne.BROKERS + "]"));
    }

    static Verdict twoDiedOneByOne(History history) {
        Optional<Event.Predicted> before = Optional.empty();
        for (int dead = 1; dead <= QUESTIONS.size(); dead++) {
            String question = QUESTIONS.get(dead - 1);
            Optional<Event.Predicted> answer = history.prediction(question);
            if (answer.isEmpty()) {
                return Verdict.fail(
                        "an answer to " + question + ", given while " + dead + " of the brokers "
                                + (dead == 1 ? "is" : "are") + " dead",
                        "no answer yet",
                        "/predict " + question + " 1 2 3");
            }
            Optional<Verdict> mistake = mistake(history, before, answer.get(), dead);
            if (mistake.isPresent()) {
                return mistake.get().at(history, answer.get());
            }
            before = answer;
        }
        return Verdict.pass("two died by your hand, the second one when the first had left the ISR");
    }

    private static Optional<Verdict> mistake(
            History history, Optional<Event.Predicted> before, Event.Predicted answer, int dead) {
        int now = history.events().indexOf(answer);
        // An answer of before the one that it should follow has seen nobody die since.
        int from = Math.min(now, before.map(history.events()::indexOf).orElse(0));
        List<String> down = words(answer.situation().getOrDefault(ReplicaLook.DOWN, ""));
        if (down.size() != dead) {
            return fail(dead + " dead when " + answer.question() + " is answered", "down: " + listed(down), "/cluster");
        }
        Optional<Verdict> otherwise = diedOtherwise(history.part(0, now), down, answer.question());
        if (otherwise.isPresent()) {
            return otherwise;
        }
        List<String> since = verbs(history.part(from, now));
        // What was tried before the first answer is nobody's business: one is dead then, and the others are in sync.
        if (before.isPresent() && since.size() != 1) {
            return fail(
                    "one more /kill, and nothing else, before " + answer.question() + " is answered",
                    since.isEmpty() ? "nobody died since the answer before" : String.join(", ", since),
                    "/cluster");
        }
        List<String> alive = IntStream.rangeClosed(1, NMinusOne.BROKERS)
                .filter(number -> !down.contains(NodeId.kafka(number).toString()))
                .mapToObj(Integer::toString)
                .toList();
        return Stream.of("one", "two")
                .flatMap(name -> tooEarly(history.given().value(name), inSync(answer, name), answer, alive).stream())
                .findFirst()
                .or(() -> untrue(answer, alive));
    }

    private static Optional<Verdict> untrue(Event.Predicted answer, List<String> alive) {
        return brokers(answer.answer()).equals(alive)
                ? Optional.empty()
                : fail(
                        answer.question() + ": " + answer.answer(),
                        "in sync were " + String.join(" ", alive),
                        "/predict " + answer.question() + " 1 2 3");
    }

    /** Empty if no broker could say it when the answer was given. */
    private static Optional<List<String>> inSync(Event.Predicted answer, String name) {
        return Optional.ofNullable(answer.situation().get(ReplicaLook.inSync(name)))
                .map(ByHand::words);
    }

    private static Optional<Verdict> tooEarly(
            String topic, Optional<List<String>> inSync, Event.Predicted answer, List<String> alive) {
        if (inSync.isEmpty()) {
            return Optional.of(Verdict.unknown(
                    "no broker told who was in sync in " + topic + " when " + answer.question() + " was answered",
                    "/await, then let two die once more"));
        }
        return inSync.get().equals(alive)
                ? Optional.empty()
                : fail(
                        "in sync in " + topic + " when " + answer.question() + " is answered: "
                                + String.join(" ", alive),
                        listed(inSync.get()) + "; a dead broker is still in the ISR for some seconds",
                        "kafka-topics --describe --topic " + topic);
    }

    /** What the learner did to brokers. */
    private static List<String> verbs(History since) {
        return since.all(Event.Done.class).stream()
                .map(done -> done.proof().node() + " " + done.proof().verb())
                .toList();
    }

    /** The first dead broker to which anything else was done last than a kill. */
    private static Optional<Verdict> diedOtherwise(History until, List<String> down, String question) {
        Map<String, String> last = until.all(Event.Done.class).stream()
                .map(Event.Done::proof)
                .collect(Collectors.toMap(proof -> proof.node().toString(), Proof::verb, (first, later) -> later));
        return down.stream()
                .filter(node -> !KILLED.equals(last.get(node)))
                .findFirst()
                .flatMap(node -> fail(
                        node + " dead by /kill when " + question + " is answered",
                        node + " " + last.getOrDefault(node, "ended by itself"),
                        "/cluster"));
    }

    /** The numbers in an answer, which may also name a broker as {@code kafka3}. */
    private static List<String> brokers(String answer) {
        return words(answer.replaceAll("(?i)(kafka|broker)-?", " "));
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split(Answers.BETWEEN))
                .filter(word -> !word.isEmpty())
                .sorted()
                .distinct()
                .toList();
    }

    private static String listed(List<String> words) {
        return words.isEmpty() ? "none" : String.join(" ", words);
    }

    private static Optional<Verdict> fail(String expected, String actual, String see) {
        return Optional.of(Verdict.fail(expected, actual, see));
    }
}
