package quorumbook.repl.site;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Exercise;
import quorumbook.lessons.Block;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.timeline.Markup;
import quorumbook.repl.workbook.html.Markdown;

/**
 * The template's data for a question that asks the reader to predict an experiment's result. {@code html} is already escaped.
 *
 * @param choices empty if the answer is typed
 * @param type how the exercise parses the answer
 */
public record Prediction(String id, String html, List<Choice> choices, Optional<AnswerType<?>> type)
        implements LessonPage.Part {

    /** One choice. For a graded prediction, {@code reasonHtml} is empty and {@code isResult} is false, so the result is not revealed. */
    public record Choice(String value, String html, boolean isResult, String reasonHtml) {}

    static Prediction graded(Block.Predict block, Site site, LessonId lesson, Markdown markdown) {
        Optional<AnswerType<?>> type = site.content()
                .lab(lesson)
                .flatMap(lab -> lab instanceof Exercise exercise
                        ? exercise.possibleAnswers(site.given(lesson), block.id())
                        : Optional.empty());
        List<Choice> choices = type.stream()
                .flatMap(each -> each.choices().stream())
                .map(word -> new Choice(word, Markup.escaped(withTranslation(word)), false, ""))
                .toList();
        return new Prediction(block.id(), markdown.html(block.question()), choices, type);
    }

    private static String withTranslation(String word) {
        return word + Translator.current().answerWord(word).map(" · "::concat).orElse("");
    }

    /** Converts an ungraded prediction. The options are not shuffled, because they are often servers or numbers in a natural order. */
    static Prediction ungraded(Question question, Markdown markdown) {
        List<Choice> choices = IntStream.range(0, question.options().size())
                .mapToObj(index -> {
                    Question.Option option = question.options().get(index);
                    return new Choice(
                            Integer.toString(index),
                            markdown.inline(option.text()),
                            option.isRight(),
                            markdown.inline(option.explanation()));
                })
                .toList();
        return new Prediction(question.id(), markdown.html(question.text()), choices, Optional.empty());
    }

    public Optional<Choice> result() {
        return choices.stream().filter(Choice::isResult).findFirst();
    }
}
