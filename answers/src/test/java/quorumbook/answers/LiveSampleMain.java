package quorumbook.answers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.repl.proof.Answer;

/**
 * Prints the live sample for {@code .ci/live-sample}. Its arguments are the seed, a file that lists the changed files, the
 * file to write Maven's options to, and the limit in seconds.
 */
public final class LiveSampleMain {
    private LiveSampleMain() {}

    public static void main(String[] arguments) throws IOException {
        List<LiveTest> all = LiveTests.all();
        LiveSample sample = LiveSample.choose(
                arguments[0],
                Set.copyOf(Files.readAllLines(Path.of(arguments[1]))),
                all,
                answersByFault(),
                Double.parseDouble(arguments[3]));
        List<LiveTest> chosen = sample.reasons().keySet().stream()
                .sorted(Comparator.comparing(LiveTest::kind).thenComparing(LiveTest::name))
                .toList();
        for (LiveTest test : chosen) {
            String where = test.exercise()
                    .map(sample::runtime)
                    .orElse(test.kind().name().toLowerCase(Locale.ROOT));
            System.out.printf(
                    "%-10s  %s  (%s)%n",
                    where,
                    test.name() + (test.kind() == LiveTest.Kind.EXTENDED ? ", extended" : ""),
                    sample.reasons().get(test));
        }
        System.out.printf(
                "%d of %d live tests, estimated at %.0f s.%n",
                chosen.size(),
                all.size(),
                chosen.stream().mapToDouble(LiveTest::seconds).sum());
        if (!sample.changedButLeftOut().isEmpty()) {
            System.out.printf(
                    "%d changed tests and answers of changed exercises do not fit the budgets;"
                            + " mvn -Pfull verify runs them.%n",
                    sample.changedButLeftOut().size());
        }
        Files.write(Path.of(arguments[2]), sample.mavenOptions());
    }

    static Map<String, List<String>> answersByFault() {
        Map<String, List<String>> answers = new TreeMap<>();
        for (Answer answer : Answers.all()) {
            neededFaults(answer)
                    .forEach(fault -> answers.computeIfAbsent(fault, unused -> new ArrayList<>())
                            .add(answer.id()));
        }
        return answers;
    }

    /** The kinds of fault without which this wrong answer would not be caught, from its {@code // needs fault:} lines. */
    private static List<String> neededFaults(Answer answer) {
        String marker = "// needs fault:";
        return answer.text()
                .lines()
                .filter(line -> line.startsWith(marker))
                .flatMap(line -> Stream.of(line.substring(marker.length()).split(",")))
                .map(String::strip)
                .toList();
    }
}
