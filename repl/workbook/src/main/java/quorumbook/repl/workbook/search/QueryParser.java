package quorumbook.repl.workbook.search;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.repl.input.ErrorText;

/**
 * Splits a search query into terms. A subject is a topic with several names. Chinese has no spaces between words, so the subjects' names
 * and the lessons' text serve as its dictionary.
 */
final class QueryParser {
    static final Pattern ERROR_NAME = Pattern.compile("[A-Z]\\w*(?:Exception|Error)\\b|[A-Z]+(?:_[A-Z]+)+");
    private static final String WORD = "[a-z0-9_]+(?:[.$-][a-z0-9_]+){0,20}";

    /** Limits the work for a pasted stack trace, which has hundreds of terms. */
    private static final int MAX_TERMS = 20;

    private final Map<String, SearchIndex.Subject> subjects = new HashMap<>();
    private final Pattern tokens;
    private final String allText;

    /** @param allText the normalized text of all lessons */
    QueryParser(List<SearchIndex.Subject> allSubjects, String allText) {
        this.allText = allText;
        allSubjects.forEach(subject ->
                subject.names().forEach(name -> subjects.putIfAbsent(name.replace(" ", ""), subject)));
        String names = allSubjects.stream()
                .flatMap(subject -> subject.names().stream())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> name.replace(" ", "[ -]?") + (name.matches(".*[a-z]") ? ending(name) : ""))
                .collect(joining("|"));
        tokens = Pattern.compile("(%1$s)|(%2$s)|(?:(?!%1$s)[^\\P{L}a-z]){1,40}".formatted(names, WORD));
    }

    /** The pattern for the end of a subject's name. It allows a plural, but not the start of a longer word or of a setting's name. */
    private static String ending(String name) {
        return (name.length() > 4 ? "(?:e?s)?" : "") + "(?![.$-]?[a-z0-9_])";
    }

    List<Term> terms(String query) {
        // If the query is a question about an error, search only for the error's name. For a pasted error message,
        // search for all of its words, because many messages share an exception.
        List<Term> errors = ERROR_NAME
                .matcher(query)
                .results()
                .flatMap(error -> termsOfWord(error.group().toLowerCase(Locale.ROOT)))
                .toList();
        Stream<Term> terms = errors.isEmpty() || ErrorText.isIn(query)
                ? tokens.matcher(query.toLowerCase(Locale.ROOT)).results().flatMap(this::termsOfToken)
                : errors.stream();
        return terms.distinct().limit(MAX_TERMS).toList();
    }

    private Stream<Term> termsOfToken(MatchResult token) {
        if (token.group(1) == null) {
            return token.group(2) == null ? splitUnspacedText(token.group()) : termsOfWord(token.group());
        }
        String name = token.group().replaceAll("[ -]", "");
        return Stream.of(name, name.replaceFirst("s$", ""), name.replaceFirst("es$", ""))
                .flatMap(each -> Stream.ofNullable(subjects.get(each)))
                .limit(1)
                .filter(subject -> !subject.ignored())
                .map(subject -> new Term(subject.names(), subject.lessons()));
    }

    private Stream<Term> termsOfWord(String word) {
        String name = Term.normalized(word.endsWith("exception") ? word.replaceFirst(".*[.$]", "") : word)
                .strip();
        if (name.isEmpty()) {
            return Stream.empty();
        }
        String stem = name.replaceFirst("(?<=[a-z]{4})(?:ing|ed|es|s)$", "");
        Term wholeWord = new Term(stem, stem.replace(" ", ""));
        return word.contains("-") && !wholeWord.isIn(allText)
                ? Stream.of(word.split("-")).flatMap(this::termsOfWord)
                : Stream.of(wholeWord);
    }

    /**
     * Splits text without spaces, such as Chinese, into the longest pieces found in the lessons. A single character is too unspecific, so
     * it is dropped. If no piece remains, the whole text is the term.
     */
    private Stream<Term> splitUnspacedText(String text) {
        List<Term> pieces = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= text.length(); end++) {
            if (end == text.length() || !allText.contains(text.substring(start, end + 1))) {
                if (end - start > 1) {
                    pieces.add(new Term(text.substring(start, end)));
                }
                start = end;
            }
        }
        return pieces.isEmpty() ? Stream.of(new Term(text)) : pieces.stream();
    }
}
