package quorumbook.answers;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.Exercise;

/** Our exercises are the models for new ones, so they use only the three forms that the docs teach. */
@Tag("slow")
class ExerciseFormsTest {
    private static final JavaClasses EXERCISES =
            MainClasses.ALL.that(resideInAnyPackage("quorumbook.labs.zookeeper..", "quorumbook.labs.kafka.."));

    private static final Set<String> FORMS = Set.of("inspect", "inspectTree", "experiment", "program");

    @Test
    void eachExerciseIsAStateAnExperimentOrAProgram() {
        assertThat(Catalogue.labs())
                .allSatisfy(lab -> assertThat(forms(lab)).as("%s", lab.id()).hasSize(1));
    }

    @Test
    void aProgramDerivesItsChecks() {
        assertThat(Catalogue.labs())
                .filteredOn(lab -> forms(lab).anyMatch("program"::equals))
                .isNotEmpty()
                .allSatisfy(lab -> assertThat(lab.getClass().getMethod("checks").getDeclaringClass())
                        .as("%s", lab.id())
                        .isEqualTo(Exercise.class));
    }

    private static Stream<String> forms(Lab lab) {
        return EXERCISES.get(lab.getClass()).getMethodCallsFromSelf().stream()
                .filter(call -> call.getTargetOwner().isEquivalentTo(Exercise.Builder.class))
                .map(JavaMethodCall::getName)
                .filter(FORMS::contains);
    }
}
