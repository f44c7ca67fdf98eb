package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.lessons.LessonId;
import quorumbook.repl.input.JavaWords;

final class RequiredMethodsTest {
    @Test
    void everyProgrammingExerciseNamesMethodsThatItsStarterHas() {
        assertThat(Catalogue.labs())
                .filteredOn(lab -> lab.programs() > 0)
                .isNotEmpty()
                .allSatisfy(lab -> {
                    String starter = Answers.BOOK
                            .starter(
                                    Answers.BOOK.firstStage(LessonId.of(lab.id().toString())))
                            .orElseThrow();

                    assertThat(RequiredMethods.of(lab))
                            .as("%s", lab.id())
                            .isNotEmpty()
                            .allMatch(new JavaWords(starter)::contain);
                });
    }
}
