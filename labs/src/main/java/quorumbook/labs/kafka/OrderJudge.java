package quorumbook.labs.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;

/** Judges the order of each key's events, and what more partitions did to it. */
final class OrderJudge {
    /** With fewer events than this, before or after, nobody sees an order. */
    static final int LEAST = 3;

    static final List<String> WITHIN = List.of("topic", "key", "partition");

    private OrderJudge() {}

    /** A key's events before and after the answer about moving keys was sealed. */
    private record Halves(String key, List<Event.LogEntry> before, List<Event.LogEntry> after) {}

    private static Optional<List<Halves>> halves(History history) {
        Optional<Event.TopicSeen> topic = history.last(Event.TopicSeen.class);
        Optional<Event.LogSeen> log = history.last(Event.LogSeen.class);
        Optional<Moment> sealed = TopicJudge.beforeMorePartitions(history);
        if (topic.isEmpty() || log.isEmpty() || sealed.isEmpty()) {
            return Optional.empty();
        }
        Moment moment = sealed.get();
        return Optional.of(TopicJudge.keys(history.given()).stream()
                .map(key -> {
                    Map<Boolean, List<Event.LogEntry>> seen = log.get().of(key).stream()
                            .collect(Collectors.partitioningBy(entry -> moment.hadSeen(topic.get(), entry)));
                    return new Halves(key, seen.getOrDefault(true, List.of()), seen.getOrDefault(false, List.of()));
                })
                .toList());
    }

    static Verdict eventsCountUp(History history) {
        Optional<List<Halves>> all = halves(history);
        if (all.isEmpty()) {
            return TopicJudge.unseen();
        }
        String see = see(history);
        for (Halves half : all.get()) {
            if (half.before().size() < LEAST) {
                return Verdict.fail(
                                LEAST + " events or more with key " + half.key()
                                        + " before question moving-keys was answered",
                                half.before().size() + " of them",
                                see)
                        .atLast(history, Event.LogSeen.class);
            }
            Optional<String> apart = apart(half.before());
            if (apart.isPresent()) {
                return Verdict.fail(
                                "the events with key " + half.key() + " in one partition before partitions were added",
                                apart.get(),
                                see)
                        .atLast(history, Event.LogSeen.class);
            }
            List<Event.LogEntry> both = new ArrayList<>(half.before());
            both.addAll(half.after());
            Optional<String> wrong = disorder(half.before()).or(() -> disorder(both));
            if (wrong.isPresent()) {
                return Verdict.fail(
                                "the events with key " + half.key() + " count 1, 2, 3 and so on, in this order",
                                wrong.get(),
                                see)
                        .atLast(history, Event.LogSeen.class);
            }
        }
        return Verdict.pass("each key's events count up in each partition");
    }

    /** Where entries of one key are, if the key alone cannot have put them there. */
    private static Optional<String> apart(List<Event.LogEntry> entries) {
        List<Integer> partitions =
                entries.stream().map(Event.LogEntry::partition).distinct().toList();
        return partitions.size() == 1
                ? Optional.empty()
                : Optional.of("they are in " + partitions.size() + ": was one chosen by hand?");
    }

    /** What is wrong with entries that should be 1 to n, and rise within each partition; they come in offset order. */
    private static Optional<String> disorder(List<Event.LogEntry> entries) {
        List<String> values = entries.stream().map(Event.LogEntry::value).toList();
        Set<String> wanted = IntStream.rangeClosed(1, values.size())
                .mapToObj(Integer::toString)
                .collect(Collectors.toSet());
        if (!wanted.equals(Set.copyOf(values))) {
            return Optional.of("the values " + String.join(", ", values));
        }
        Map<Integer, Integer> last = new HashMap<>();
        for (Event.LogEntry entry : entries) {
            int value = Integer.parseInt(entry.value());
            Integer previous = last.put(entry.partition(), value);
            if (previous != null && previous > value) {
                return Optional.of("in partition " + entry.partition() + ", " + value + " comes after " + previous);
            }
        }
        return Optional.empty();
    }

    static Verdict movesWereForetold(History history) {
        Optional<List<Halves>> all = halves(history);
        if (all.isEmpty()) {
            return TopicJudge.unseen();
        }
        Set<String> moved = new TreeSet<>();
        for (Halves half : all.get()) {
            if (half.before().isEmpty() || half.after().size() < LEAST) {
                return Verdict.fail(
                                LEAST + " events or more with key " + half.key() + " after partitions were added",
                                half.after().size() + " of them",
                                see(history))
                        .atLast(history, Event.LogSeen.class);
            }
            int chosen = TopicsAndOrder.partition(half.key(), history.given().number("more"));
            // One is enough: a producer that asks a broker that is behind forgets partitions again.
            if (half.after().stream().noneMatch(entry -> entry.partition() == chosen)) {
                return notThere(history, half.key(), chosen);
            }
            int old = half.before().get(0).partition();
            Optional<Event.LogEntry> byHand = half.after().stream()
                    .filter(entry -> entry.partition() != chosen && entry.partition() != old)
                    .findFirst();
            if (byHand.isPresent()) {
                return Verdict.fail(
                                "later events with key " + half.key() + " in the partition that the key chooses: "
                                        + chosen,
                                "one is in partition " + byHand.get().partition() + ": was that chosen by hand?",
                                see(history))
                        .atLast(history, Event.LogSeen.class);
            }
            if (old != chosen) {
                moved.add(half.key());
            }
        }
        return compare(history, TopicsAndOrder.MOVING_KEYS, moved, "choosing another partition");
    }

    private static Verdict notThere(History history, String key, int chosen) {
        return Verdict.fail(
                        "later events with key " + key + " where the key puts them among "
                                + history.given().number("more") + " partitions: " + chosen,
                        "none of them is there: they were sent before partitions were added, or by a producer that had not "
                                + "heard of them yet",
                        see(history))
                .atLast(history, Event.LogSeen.class);
    }

    static Verdict orderIsPerPartition(History history) {
        String command = "/predict " + TopicsAndOrder.ORDER_WITHIN + " " + String.join("|", WITHIN);
        Optional<String> answer = history.prediction(TopicsAndOrder.ORDER_WITHIN)
                .map(predicted -> predicted.answer().strip().toLowerCase(Locale.ROOT));
        if (answer.isEmpty()) {
            return Verdict.fail("an answer: one of " + String.join(", ", WITHIN), "no answer yet", command);
        }
        Verdict verdict = switch (answer.get()) {
            case "partition" -> Verdict.pass("within a partition, and nowhere else");
            case "topic" ->
                Verdict.fail(
                        "what keeps its order whatever the number of partitions",
                        "topic: partitions are read side by side, nothing orders one's events among another's",
                        see(history));
            case "key" ->
                Verdict.fail(
                        "what keeps its order whatever the number of partitions",
                        "key: only while all its events go to one and the same place",
                        see(history));
            default -> Verdict.fail("one of " + String.join(", ", WITHIN), answer.get(), command);
        };
        return verdict.atAnswer(history, TopicsAndOrder.ORDER_WITHIN);
    }

    static Verdict movedKeysLostOrder(History history) {
        Optional<Event.LogSeen> log = history.last(Event.LogSeen.class);
        if (log.isEmpty()) {
            return TopicJudge.unseen();
        }
        Set<String> inOrder = new TreeSet<>();
        for (String key : TopicJudge.keys(history.given())) {
            if (log.get().of(key).stream()
                            .map(Event.LogEntry::partition)
                            .distinct()
                            .count()
                    == 1) {
                inOrder.add(key);
            }
        }
        return compare(history, TopicsAndOrder.STILL_IN_ORDER, inOrder, "with all events in one partition");
    }

    private static Verdict compare(History history, String question, Set<String> found, String words) {
        Optional<Event.Predicted> sealed = history.prediction(question);
        String command = "/predict " + question + " <keys>";
        if (sealed.isEmpty()) {
            return Verdict.fail("an answer: some of the keys, or none", "no answer yet", command);
        }
        Optional<Set<String>> named = Answers.keys(sealed.get().answer(), TopicJudge.keys(history.given()));
        if (named.isEmpty()) {
            return Verdict.fail(
                            "an answer: some of the keys, or none", sealed.get().answer(), command)
                    .at(history, sealed.get());
        }
        return named.get().equals(found)
                ? Verdict.pass("as you said, " + words + ": " + join(found))
                : Verdict.fail("your answer: " + join(named.get()), words + ": " + join(found), see(history))
                        .at(history, sealed.get());
    }

    private static String join(Set<String> keys) {
        return keys.isEmpty() ? "none" : String.join(", ", keys);
    }

    private static String see(History history) {
        return "kafka-console-consumer --topic " + history.given().value("topic")
                + " --from-beginning --timeout-ms 3000 --formatter-property print.key=true"
                + " --formatter-property print.partition=true";
    }
}
