package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepOutputTest {
    @Test
    void aPromiseIsKeptOnlyByAWholeWordEvenIfThatArrivesInPieces() {
        StepOutput output = new StepOutput(List.of("42", "value 7.5", "[]"), "a.jsh");

        Stream.of("1042\n", "$42 ==> 420\n", "[1] reported: val", "ue 7.5\n", "$3 ==> []\n")
                .forEach(output);

        assertThat(output.missingTexts()).containsExactly("42");
    }

    @Test
    void theOrderWithinASetOrMapDoesNotCount() {
        StepOutput output = new StepOutput(List.of("owns [0, 1]", "{pears=4, plums=8}", "owns [0]"), "a.jsh");

        output.accept("[1] reported: owns [1, 0]\n[1] reported: stock {plums=8, pears=4}\n");

        assertThat(output.missingTexts()).containsExactly("owns [0]");
    }

    @Test
    void theFailingLineIsTheInnermostOfTheProgram() {
        StepOutput output = new StepOutput(List.of(), "a.jsh");

        output.accept(
                "|        at String.charAt (String.java:9)\n|        at read (a.jsh:12)\n|        at put (a.jsh:3)\n");

        assertThat(output.failingLine()).hasValue(12);
    }
}
