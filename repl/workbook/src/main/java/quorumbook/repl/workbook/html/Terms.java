package quorumbook.repl.workbook.html;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.i18n.Paragraphs;
import quorumbook.repl.i18n.Translator;

/** Collects the terms that lessons introduce in bold, each with the first paragraph or table row that does so. */
final class Terms {
    private static final Pattern BOLD = Pattern.compile("\\*\\*([^*]+)\\*\\*");

    /** Matches a term: up to three words without punctuation. It excludes short sentences, and words that are bold only for emphasis. */
    private static final Pattern TERM = Pattern.compile(
            "(?!(?:before|once|three|wait|read again|[A-Z]\\w+ \\w+ \\w+)$)[\\w`-]{2,}(?: [\\w-]+){0,2}");

    /**
     * @param name the term in the reader's language
     * @param markdown the paragraph that introduces the term, in which the lesson's placeholders are not yet filled in
     */
    record Term(String english, String name, String markdown, LessonId lesson) {}

    private final Translator language;
    private final List<Term> terms = new ArrayList<>();
    private final Set<String> seenKeys = new HashSet<>();

    private Terms(Translator language) {
        this.language = language;
    }

    /** @param lessons in English */
    static List<Term> of(List<Lesson> lessons, Translator language) {
        Terms found = new Terms(language);
        for (Lesson lesson : lessons) {
            for (Block block : lesson.blocks()) {
                if (block instanceof Block.Prose prose) {
                    Paragraphs.ofMarkdown(prose.markdown(), paragraph -> found.add(paragraph, lesson.id()));
                } else if (block instanceof Block.Figure figureBlock) {
                    figureBlock.figure().sentences().forEach(sentence -> found.add(sentence, lesson.id()));
                }
            }
        }
        return found.terms;
    }

    private String add(String paragraph, LessonId lesson) {
        String translated = language.lookUp(paragraph);
        List<String> english = bold(paragraph);
        List<String> names = bold(translated);
        for (int index = 0; index < english.size(); index++) {
            String term = english.get(index);
            // The key includes the track, because ZooKeeper and Kafka mean different things by a term such as "leader".
            String key = lesson.track() + " " + term.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
            if (TERM.matcher(term).matches() && seenKeys.add(key)) {
                String name = nameOf(term, translated, names.size() == english.size() ? names.get(index) : term);
                terms.add(new Term(term.replace("`", ""), name.replace("`", ""), asSentence(translated), lesson));
            }
        }
        return paragraph;
    }

    /** The term's translation. Translations may reorder terms, so bold text followed by the English term in parentheses is preferred. */
    private static String nameOf(String term, String translated, String atSamePosition) {
        return Pattern.compile(BOLD + " ?[（(]" + Pattern.quote(term) + "[）)，,]", Pattern.CASE_INSENSITIVE)
                .matcher(translated)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(bold(translated).contains(term) ? term : atSamePosition);
    }

    private static String asSentence(String paragraph) {
        return paragraph.startsWith("|")
                ? paragraph.replaceAll("^\\| *| *\\|$", "").replace(" | ", " — ")
                : paragraph.replaceFirst(":$", ".").replaceFirst("：$", "。");
    }

    private static List<String> bold(String paragraph) {
        return BOLD.matcher(paragraph)
                .results()
                .map((MatchResult each) -> each.group(1))
                .toList();
    }
}
