package quorumbook.repl.grading.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;

/** Caches the texts about results that the class's page shows. Marks do not change them, and reading all receipts again takes seconds. */
public final class ResultTexts {
    /** The members of a group have failed the same checks, so more receipts would rarely give another title. */
    private static final int SAMPLE_FOR_TITLE = 25;

    private final Function<AttemptResult, Stored> receiptReader;
    private final Optional<KnownMistakes> knownMistakes;
    private final Map<String, String> translatable = new ConcurrentHashMap<>();
    private final Map<AttemptResult, List<String>> headlines = new ConcurrentHashMap<>();
    private final Map<AttemptResult, List<KnownMistakes.Mistake>> mistakes = new ConcurrentHashMap<>();

    ResultTexts(Function<AttemptResult, Stored> receiptReader, Optional<KnownMistakes> knownMistakes) {
        this.receiptReader = receiptReader;
        this.knownMistakes = knownMistakes;
    }

    Stored read(AttemptResult result) {
        Stored receipt = receiptReader.apply(result);
        receipt.translatableTexts(result).forEach(text -> translatable.put(text, text));
        headlines.put(
                result,
                receipt.checksOf(result).stream()
                        .filter(check -> check.verdict() == Outcome.FAIL)
                        .map(check -> receipt.headline(check).text())
                        .toList());
        return receipt;
    }

    /** Returns the equal text that can be translated, which only the result's receipt has. */
    String withTemplate(AttemptResult result, String text) {
        readOnce(result);
        return translatable.getOrDefault(text, text);
    }

    /** @param text of a check that a member of the group has failed */
    public String withTemplate(WrongAnswers.Group group, String text) {
        return group.results().stream()
                .filter(result -> WrongAnswers.failed(result)
                        .anyMatch(check -> List.of(check.claim(), check.expected(), check.actual())
                                .contains(text)))
                .findFirst()
                .map(result -> withTemplate(result, text))
                .orElse(text);
    }

    private void readOnce(AttemptResult result) {
        if (!headlines.containsKey(result)) {
            read(result);
        }
    }

    public boolean knowsMistakes() {
        return knownMistakes.isPresent();
    }

    List<KnownMistakes.Mistake> mistakes(AttemptResult result) {
        return mistakes.computeIfAbsent(
                result, any -> knownMistakes.map(each -> each.matching(result)).orElse(List.of()));
    }

    /** The group's title: the most common combination of failure headlines among its first members. */
    public String title(WrongAnswers.Group group) {
        List<AttemptResult> sample =
                group.results().stream().limit(SAMPLE_FOR_TITLE).toList();
        sample.forEach(this::readOnce);
        Map<List<String>, Long> counts = sample.stream()
                .collect(Collectors.groupingBy(
                        each -> headlines.getOrDefault(each, List.of()), LinkedHashMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey().stream()
                .distinct()
                .map(each -> UntrustedText.cut(each, 200))
                .collect(Texts.joining(" "));
    }
}
