package quorumbook.repl.workbook.web;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Span;

/** Replaces question ids in messages by labels such as "Question 2". The live page has a field per question, so it needs no ids. */
record QuestionNames(Map<String, String> labelsById) {
    static final QuestionNames NONE = new QuestionNames(Map.of());

    private static final Pattern LABEL = Pattern.compile("\\*\\*([^*\\d]+\\d+)[^*]*\\*\\*");

    /** Matches only ids with a hyphen, because an id such as "lost" may also be an ordinary word of the message. */
    private static final Pattern ID = Pattern.compile("(?<![\\w/-]|/predict )\\w++(?:-\\w++)++");

    /** Matches the redundant "the question " in "the question Question 1", which the replacement of an id can produce. */
    private static final Pattern REPEATED_NOUN = Pattern.compile("(?i)(?:the )?(\\p{L}+) (?=\\1 \\d)");

    /** Reads the labels from a translated lesson. A question keeps its id if it has no label, or if the lesson's text uses the id. */
    static QuestionNames of(Lesson lesson) {
        Map<String, String> labels = new HashMap<>();
        for (Block.Predict question : lesson.predictions()) {
            Matcher label = LABEL.matcher(question.question());
            if (label.lookingAt() && ID.matcher(question.id()).matches() && !isNamedInText(lesson, question.id())) {
                labels.put(question.id(), label.group(1));
            }
        }
        return new QuestionNames(labels);
    }

    static boolean isNamedInText(Lesson lesson, String id) {
        return lesson.blocks().stream()
                .anyMatch(block ->
                        block instanceof Block.Prose prose && prose.markdown().contains("`" + id + "`"));
    }

    Span replaceIdsIn(Span span) {
        return new Span(span.tone(), replaceIdsIn(span.text()));
    }

    /** Returns the message itself if it names no question, and otherwise its translation with the labels. */
    String replaceIdsIn(String message) {
        String translated = Translator.current().text(message);
        String labelled = ID.matcher(translated)
                .replaceAll(id -> Matcher.quoteReplacement(labelsById.getOrDefault(id.group(), id.group())));
        return labelled.equals(translated)
                ? message
                : REPEATED_NOUN.matcher(labelled).replaceAll("");
    }
}
