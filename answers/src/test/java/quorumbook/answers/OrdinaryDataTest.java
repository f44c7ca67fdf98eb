package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.search.Traits;
import quorumbook.repl.proof.Answer;

/** The recorded wrong answers that fail only on ordinary data. */
@Tag("slow")
class OrdinaryDataTest {
    /** Its methods have no parameters. */
    private static final String WITHOUT_INPUT = "kafka/throughput";

    @Test
    void everyProgramHasSuchAFailureWhichCostsOneCheckAndNamesOneTrait() throws IOException {
        for (Lab lab : Answers.selectedLabs()) {
            if (lab.programs() == 0 || lab.id().toString().equals(WITHOUT_INPUT)) {
                continue;
            }
            Set<String> traits = new HashSet<>();
            for (Answer answer : Answers.wrong(lab)) {
                Report report = Report.of(lab, Answers.recording(answer).run().history());
                List<String> named = report.history().all(Event.Noted.class).stream()
                        .filter(Traits.NOTE::matches)
                        .map(Traits.NOTE::read)
                        .toList();
                if (!named.isEmpty()) {
                    assertThat(named).as(answer.id()).hasSize(1);
                    assertThat(failures(report))
                            .as(answer.id())
                            .singleElement()
                            .matches(fail -> fail.expected().startsWith("when " + named.get(0) + ", "));
                    traits.addAll(named);
                }
            }
            assertThat(traits).as(lab.id().toString()).isNotEmpty();
        }
    }

    private static List<Verdict.Fail> failures(Report report) {
        return report.judged().stream()
                .map(Report.Judged::verdict)
                .filter(Verdict.Fail.class::isInstance)
                .map(Verdict.Fail.class::cast)
                .toList();
    }
}
