package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.shell.ProgramCompiler;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.runtime.LearnerArchive;

/** Our answers compile as one class. These are the model answers; {@code -Dprograms=all} takes every right and wrong one. */
@Tag("slow")
final class ProgramAnswersTest {
    private static final ProgramCompiler.Factory COMPILERS =
            new ProgramCompiler.Factory(() -> LearnerArchive.settings().spec().joinedClassPath());

    @AfterAll
    static void close() {
        COMPILERS.close();
    }

    static Stream<Named<Answer>> programs() {
        boolean takesAll = "all".equals(System.getProperty("programs"));
        return Catalogue.labs().stream()
                .filter(lab -> lab.programs() > 0)
                .flatMap(lab -> Answers.of(lab).stream())
                .filter(answer -> takesAll || answer.name().equals("answer"))
                .map(answer -> Named.of(answer.id(), answer));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void itCompilesWithoutFallingBackToSnippets(Answer answer) {
        ProgramCompiler compiler = COMPILERS.of(
                Connections.ofShape(answer.lab().cluster()),
                RequiredMethods.of(answer.lab()),
                RequiredMethods.ofAllChecks(answer.lab()));

        assertThat(compiler.errors("", answer.text(), List.of())).isEmpty();
        assertThat(compiler.snippetWarnings("", answer.text(), List.of())).isEmpty();
    }
}
