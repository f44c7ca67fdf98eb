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

    String withTemplate(String text) {
        return translatable.getOrDefault(text, text);
    }

    public boolean knowsMistakes() {
        return knownMistakes.isPresent();
    }

    List<KnownMistakes.Mistake> mistakes(AttemptResult result) {
        return mistakes.computeIfAbsent(
                result, any -> knownMistakes.map(each -> each.matching(result)).orElse(List.of()));
    }

    /** The group's title: the most common combination of failure headlines among its members. */
    public String title(WrongAnswers.Group group) {
        group.results().stream().filter(each -> !headlines.containsKey(each)).forEach(this::read);
        Map<List<String>, Long> counts = group.results().stream()
                .collect(Collectors.groupingBy(
                        each -> headlines.getOrDefault(each, List.of()), LinkedHashMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey().stream()
                .distinct()
                .map(each -> UntrustedText.cut(each, 200))
                .collect(Texts.joining(" "));
    }
}
