package quorumbook.repl.workbook.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.agent.trace.SendLog;
import quorumbook.repl.workbook.audit.Sends.Outcome;
import quorumbook.repl.workbook.audit.Sends.Send;

class AuditTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            ACKNOWLEDGED              ~ 1 ~ PRESENT
            ACKNOWLEDGED              ~ 0 ~ LOST
            ACKNOWLEDGED              ~ 3 ~ PRESENT DUPLICATED DUPLICATED
            FAILED                    ~ 1 ~ FAILED_BUT_PRESENT
            FAILED ACKNOWLEDGED       ~ 1 ~ PRESENT FAILED
            FAILED ACKNOWLEDGED       ~ 2 ~ PRESENT FAILED_BUT_PRESENT DUPLICATED
            ACKNOWLEDGED ACKNOWLEDGED ~ 2 ~ PRESENT PRESENT
            ACKNOWLEDGED ACKNOWLEDGED ~ 1 ~ PRESENT LOST
            OPEN                      ~ 1 ~ OPEN_AND_PRESENT
            OPEN                      ~ 0 ~ OPEN
            """)
    void theSendsOfOneValueAreMatchedWithItsCopies(String outcomes, int copies, String expected) throws CannotTell {
        List<Send> sends = Stream.of(outcomes.split(" "))
                .map(outcome -> new Send(SendLog.Mode.ACKNOWLEDGED, "v", "value", Outcome.valueOf(outcome), ""))
                .toList();

        Audit audit = new Audit(new Sends(sends), new StoredRecords(Map.of("v", Collections.nCopies(copies, "0:1"))));

        assertThat(Stream.of(Audit.Finding.values())
                        .flatMap(finding -> Collections.nCopies(audit.count(finding), finding.name()).stream()))
                .containsExactly(expected.split(" "));
    }
}
