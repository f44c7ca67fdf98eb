package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.page.MutedScreen.Kind.EVENT;
import static quorumbook.repl.page.MutedScreen.Kind.PAGE;
import static quorumbook.repl.page.MutedScreen.Kind.STREAM;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.workbook.ExpectedText;
import quorumbook.repl.workbook.LinesToTry;
import quorumbook.repl.workbook.LinesToTry.TryStep;

class StepOutputTest {
    @Test
    void aPromiseIsKeptOnlyByAWholeWordEvenIfThatArrivesInPieces() {
        StepOutput output = step("The job should print `42`, `value 7.5` and `[]`:", "zk set /try 1");

        Stream.of("1042\n", "$42 ==> 420\n", "[1] val", "ue 7.5\n", "[]\n").forEach(text -> output.shown(STREAM, text));

        assertThat(output.missing()).extracting(ExpectedText::text).containsExactly("42");
    }

    @Test
    void theOrderWithinASetOrMapDoesNotCount() {
        StepOutput output = step("It should report `owns [0, 1]`, `{pears=4, plums=8}` and `owns [0]`:", "run() &");

        output.shown(EVENT, "[1] reported: owns [1, 0]\n");
        output.shown(EVENT, "[1] reported: stock {plums=8, pears=4}\n");

        assertThat(output.missing()).extracting(ExpectedText::text).containsExactly("owns [0]");
    }

    @Test
    void neitherAResultNorAReportStandsInForWhatTheServerHas() {
        StepOutput output = step("The counter should be `42`:", "increment()\nzk get /try");

        output.shown(PAGE, "$1 ==> 42\n");
        output.shown(EVENT, "reported: count 42\n");
        assertThat(output.missing()).hasSize(1);

        output.printedByTool("42\n");
        assertThat(output.missing()).isEmpty();
    }

    @Test
    void resultsCountOnlyInTheirOrder() {
        StepOutput output = step("The calls should return `true` and then `false`:", "publish()\npublish()");

        output.shown(PAGE, "$1 ==> false\n");
        output.shown(PAGE, "$2 ==> true\n");

        assertThat(output.missing()).extracting(ExpectedText::text).containsExactly("false");
    }

    @Test
    void noStepOfTheCourseAcceptsWhatAProgramPrints() {
        CourseContent content = CourseContent.in(AtThePrompt.HOME);
        List<TryStep> steps = LinesToTryIT.tasks()
                .flatMap(id -> LinesToTry.of(content.lesson(LessonId.of(id))).orElseThrow().steps().stream())
                .toList();

        assertThat(steps).isNotEmpty().allSatisfy(step -> {
            StepOutput output = new StepOutput(step.expectations(), "a.jsh");
            for (String text : output.expectedTexts()) {
                output.shown(STREAM, "%s\n$1 ==> %s\nreported: %s\n".formatted(text, text, text));
            }
            assertThat(output.missing()).isEqualTo(step.expectations());
        });
    }

    @Test
    void theFailingLineIsTheInnermostOfTheProgram() {
        StepOutput output = new StepOutput(List.of(), "a.jsh");

        output.shown(
                PAGE,
                "|        at String.charAt (String.java:9)\n|        at read (a.jsh:12)\n|        at put (a.jsh:3)\n");

        assertThat(output.failingLine()).hasValue(12);
    }

    private static StepOutput step(String text, String lines) {
        return new StepOutput(new TryStep(text, lines).expectations(), "a.jsh");
    }
}
