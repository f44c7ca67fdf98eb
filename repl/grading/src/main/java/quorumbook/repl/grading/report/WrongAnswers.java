package quorumbook.repl.grading.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import quorumbook.repl.grading.report.KnownMistakes.Mistake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/** Groups the failed results of one exercise by mistake: by the failed checks, and by the known wrong answers with the same evidence. */
public final class WrongAnswers {
    private WrongAnswers() {}

    /**
     * One mistake, and the results that show it.
     *
     * @param names the known wrong answers with the same evidence. They are not used as the title, as the learners' mistake may be
     *     different.
     */
    public record Group(List<Mistake> names, List<AttemptResult> results) {
        public Group {
            names = List.copyOf(names);
            results = List.copyOf(results);
        }

        /** The failed checks by id, in the exercise's order. Each distinct pair of expected and actual text occurs once. */
        public Map<String, List<CheckResult>> evidence() {
            Map<String, List<CheckResult>> evidence = new LinkedHashMap<>();
            Set<String> seen = new LinkedHashSet<>();
            results.stream().flatMap(WrongAnswers::failed).forEach(check -> {
                if (seen.add(check.id() + "\n" + check.expected() + "\n" + check.actual())) {
                    evidence.computeIfAbsent(check.id(), id -> new ArrayList<>())
                            .add(check);
                }
            });
            return evidence;
        }

        public int count() {
            return results.size();
        }
    }

    /** Results with the same key are shown as one group. */
    private record Key(List<Mistake> names, List<String> failed) {}

    /** The groups, with the most frequent mistake first. */
    static List<Group> in(Stream<AttemptResult> results, Function<AttemptResult, List<Mistake>> matchingMistakes) {
        Map<Key, List<AttemptResult>> groups = new LinkedHashMap<>();
        results.filter(result -> result.verdict() == Outcome.FAIL).forEach(result -> {
            List<Mistake> names = matchingMistakes.apply(result);
            Key key = new Key(names, failed(result).map(CheckResult::id).toList());
            groups.computeIfAbsent(key, each -> new ArrayList<>()).add(result);
        });
        return groups.entrySet().stream()
                .map(group -> new Group(group.getKey().names(), group.getValue()))
                .sorted(Comparator.comparingInt(Group::count).reversed())
                .toList();
    }

    static Stream<CheckResult> failed(AttemptResult result) {
        return result.checks().stream().filter(check -> check.verdict() == Outcome.FAIL);
    }
}
