package quorumbook.repl.workbook.search;

import static java.util.stream.Collectors.joining;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Experiments;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.ErrorText;
import quorumbook.repl.page.look.Columns;

/**
 * Finds glossary entries and ranks the lessons for a query. The site repeats this ranking in {@code search.js}, and {@code SiteIT} compares
 * the two rankings. The entries are in {@code glossary.yaml}. A subject is a topic with several names, listed in {@code synonyms.yaml}.
 */
public final class LessonSearch {
    private static final int MAX_ENTRIES = 2;
    private static final int EXCERPT_LENGTH = 125;
    private static final int EXCERPT_CHARS_BEFORE_MATCH = 50;

    private static final int EXPLAINS_ERROR_SCORE = 300;
    private static final int TEACHES_TERM_SCORE = 120;
    private static final int PHRASE_SCORE = 30;
    private static final int TERM_IN_TITLE_SCORE = 20;
    private static final int COMPLETE_PASSAGE_SCORE = 3;
    private static final int MAX_PASSAGES = 10;

    /** @param isUnknownError whether the query looks like an error, and the glossary has no entry for it */
    public record Results(List<Glossary.Entry> entries, List<Hit> hits, boolean isUnknownError) {}

    /** @param passage the first of the passages that contain the most terms */
    public record Hit(LessonId lesson, String title, SearchIndex.Passage passage, String excerpt) {}

    /** A lesson with its normalized texts. */
    private record Text(SearchIndex.Document lesson, String names, List<String> passages) {
        boolean has(Term term) {
            return term.lessons().contains(lesson.id())
                    || term.isIn(names)
                    || passages.stream().anyMatch(term::isIn);
        }

        boolean hasInOnePassage(List<Term> terms) {
            return passages.stream().anyMatch(passage -> count(terms, passage) == terms.size());
        }
    }

    private record Match(Text text, long terms, int score) {}

    private final List<Text> texts;
    private final QueryParser parser;
    private final List<SearchIndex.Subject> subjects;

    public LessonSearch(SearchIndex index) {
        subjects = index.subjects();
        texts = index.lessons().stream()
                .map(lesson -> new Text(
                        lesson,
                        Term.normalized(lesson.names()),
                        lesson.passages().stream()
                                .map(passage -> Term.normalized(passage.text()))
                                .toList()))
                .toList();
        parser = new QueryParser(
                index.subjects(),
                texts.stream()
                        .map(text -> text.names() + "\n" + String.join("\n", text.passages()))
                        .collect(joining("\n")));
    }

    /**
     * Finds the lessons that have all terms of the query, best first. If there is no such lesson and no glossary entry, finds the lessons
     * with the most terms, provided that they have more than half of the terms.
     */
    public Results find(String typed) {
        // Normalize the query, because a Chinese input method types full-width letters and punctuation.
        String query = Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .replaceAll("\\s+", " ")
                .strip();
        List<Term> terms = parser.terms(query);
        boolean isPastedError = ErrorText.isIn(query);
        List<Glossary.Entry> matchingEntries = Glossary.search(query);
        List<Glossary.Entry> entries = (matchingEntries.isEmpty() && !isPastedError
                        ? entriesOfSubjects(terms)
                        : matchingEntries)
                .stream().limit(MAX_ENTRIES).toList();
        // For an error message, require all terms in one passage, because many lessons contain each of its words
        // somewhere.
        boolean needsOnePassage = isPastedError || (!matchingEntries.isEmpty() && terms.size() > 1);
        String phrase = Term.normalized(query).strip();
        List<Match> matches = texts.stream()
                .filter(text -> !needsOnePassage || text.hasInOnePassage(terms))
                .map(text ->
                        new Match(text, terms.stream().filter(text::has).count(), score(text, terms, phrase, entries)))
                .toList();
        long requiredTermCount = entries.isEmpty()
                ? matches.stream().mapToLong(Match::terms).max().orElse(0)
                : terms.size();
        List<Hit> hits = matches.stream()
                .filter(match -> match.terms() == requiredTermCount && 2 * requiredTermCount > terms.size())
                .sorted(Comparator.comparingInt(Match::score).reversed())
                .map(match -> hit(match.text(), terms))
                .toList();
        boolean isUnknownName =
                hits.isEmpty() && QueryParser.ERROR_NAME.matcher(query).find();
        return new Results(entries, hits, entries.isEmpty() && (isPastedError || isUnknownName));
    }

    /** The experiments whose comments have all terms of the query, in English or in the given language. Those that ask for them come first. */
    public List<Experiments.Entry> experiments(String typed, List<Experiments.Entry> all, Translator language) {
        List<Term> terms =
                parser.terms(Normalizer.normalize(typed, Normalizer.Form.NFKC).strip());
        return all.stream()
                .filter(each -> !terms.isEmpty()
                        && count(
                                        terms,
                                        Term.normalized(each.name() + " " + each.comments()
                                                + language.comments(each.comments())))
                                == terms.size())
                .sorted(Comparator.comparingLong(
                        each -> -count(terms, Term.normalized(each.question() + language.lookUp(each.question())))))
                .limit(MAX_ENTRIES)
                .toList();
    }

    private List<Glossary.Entry> entriesOfSubjects(List<Term> terms) {
        return subjects.stream()
                .filter(subject -> !subject.entry().isEmpty())
                .filter(subject -> terms.contains(new Term(subject.names(), subject.lessons())))
                .flatMap(subject -> Glossary.search(subject.entry()).stream())
                .toList();
    }

    private static int score(Text text, List<Term> terms, String phrase, List<Glossary.Entry> entries) {
        String id = text.lesson().id();
        int score = entries.stream().anyMatch(entry -> entry.lessons().contains(LessonId.of(id)))
                ? EXPLAINS_ERROR_SCORE
                : 0;
        for (Term term : terms) {
            score += term.lessons().contains(id)
                    ? TEACHES_TERM_SCORE / (1 + term.lessons().indexOf(id))
                    : 0;
            score += term.isIn(text.names()) ? TERM_IN_TITLE_SCORE : 0;
            score += (int) text.passages().stream()
                    .filter(term::isIn)
                    .limit(MAX_PASSAGES)
                    .count();
        }
        score += text.names().contains(phrase) ? PHRASE_SCORE : 0;
        score += text.passages().stream().anyMatch(passage -> passage.contains(phrase)) ? PHRASE_SCORE : 0;
        long complete = text.passages().stream()
                .filter(passage -> count(terms, passage) == terms.size())
                .limit(MAX_PASSAGES)
                .count();
        return score + COMPLETE_PASSAGE_SCORE * (int) complete;
    }

    private static long count(List<Term> terms, String passage) {
        return terms.stream().filter(term -> term.isIn(passage)).count();
    }

    private static Hit hit(Text text, List<Term> terms) {
        SearchIndex.Document lesson = text.lesson();
        SearchIndex.Passage best = IntStream.range(0, text.passages().size())
                .boxed()
                .max(Comparator.comparingLong(
                        index -> count(terms, text.passages().get(index))))
                .map(lesson.passages()::get)
                .orElse(new SearchIndex.Passage(1, 0, ""));
        return new Hit(LessonId.of(lesson.id()), lesson.title(), best, excerpt(best.text(), terms));
    }

    /** The part of the text around the first match, cut at word boundaries if the text is not Chinese. */
    private static String excerpt(String text, List<Term> terms) {
        int match = terms.stream()
                .mapToInt(term -> term.indexIn(Term.normalized(text)))
                .filter(index -> index >= 0 && index < text.length())
                .min()
                .orElse(0);
        if (text.codePoints().anyMatch(Character::isIdeographic)) {
            // Chinese text has few spaces, and each of its characters is two columns wide.
            int start = Math.max(0, match - EXCERPT_CHARS_BEFORE_MATCH / 2);
            return (start > 0 ? "… " : "") + Columns.cut(text.substring(start), EXCERPT_LENGTH, " …");
        }
        int from = text.lastIndexOf(' ', match - EXCERPT_CHARS_BEFORE_MATCH) + 1;
        int to = text.indexOf(' ', from + EXCERPT_LENGTH);
        return (from > 0 ? "… " : "") + (to < 0 ? text.substring(from) : text.substring(from, to) + " …");
    }
}
