package quorumbook.repl.grading.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialCodeTest {
    private static final String SOURCE = """
            package toy;

            import java.util.List;
            import quorumbook.labs.Verdict;

            public class Toy {
                static final int ROUNDS = 5;
                static final int FIRST = 11, SECOND = 12;
                static final String CLAIM = "the claim";

                public Object trial() {
                    // a comment
                    Runnable step = new Step();
                    step.run();
                    return List.of(ROUNDS, FIRST, "a // b", Mode.values(), judge(), new Driver().drive());
                }

                public List<String> checks() {
                    return List.of(CLAIM, usedByTheCheckAlone());
                }

                public String reasonToReset() {
                    return "start over";
                }

                static Verdict judge() {
                    return Verdict.pass("evidence");
                }

                static String usedByTheCheckAlone() {
                    return "helper";
                }
            }

            enum Mode { FAST, SLOW }

            class Step implements Runnable {
                @Override
                public void run() {
                    System.gc();
                }
            }

            class Driver {
                private final int field = 21;

                Driver() {
                    Thread.yield();
                }

                int drive() {
                    return field + 22;
                }

                int unused() {
                    return 23;
                }
            }

            class AnotherExercise {
                public int trial() {
                    return 31;
                }
            }
            """;

    @TempDir
    Path folder;

    private String digest(String source) throws IOException {
        return TrialCode.of(List.of(Files.writeString(folder.resolve("Toy.java"), source)))
                .digest("toy.Toy");
    }

    private String digestWith(String before, String after) throws IOException {
        assertThat(SOURCE).containsOnlyOnce(before);
        return digest(SOURCE.replace(before, after));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            step.run();    | step.run(); step.run();
            ROUNDS = 5     | ROUNDS = 6
            FIRST = 11     | FIRST = 10
            a // b         | a // c
            a // b         | a  // b
            FAST, SLOW     | FAST
            System.gc()    | System.nanoTime()
            Thread.yield() | Thread.onSpinWait()
            field = 21     | field = 20
            field + 22     | field - 22
            """)
    void changesWithAnythingThatTheTrialReaches(String before, String after) throws IOException {
        assertThat(digestWith(before, after)).isNotEqualTo(digest(SOURCE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the claim      | another claim
            List.of(CLAIM, | List.of("new", CLAIM,
            "evidence"     | "better evidence"
            "helper"       | "another helper"
            start over     | begin again
            return 23      | return 24
            return 31      | return 32
            // a comment   | /* another "comment */
            step.run();    | step . run( ) ;
            """)
    void staysWhenChecksOtherExercisesCommentsOrLayoutChange(String before, String after) throws IOException {
        assertThat(digestWith(before, after)).isEqualTo(digest(SOURCE));
    }

    @Test
    void isTheSameInACheckoutWithWindowsLineEnds() throws IOException {
        assertThat(digest(SOURCE.replace("\n", "\r\n"))).isEqualTo(digest(SOURCE));
    }

    @Test
    void namesTheLineThatDoesNotCompile() {
        assertThatThrownBy(() -> digestWith("ROUNDS = 5", "ROUNDS = five"))
                .isInstanceOf(ProofException.class)
                .hasMessageContaining("Toy.java:7");
    }
}
