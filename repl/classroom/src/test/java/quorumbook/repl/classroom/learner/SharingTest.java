package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.classroom.LocalClass;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.SharedProgram;

class SharingTest {
    @Test
    void aClassOfAnEarlierReleaseGetsTheProgramAsLines(@TempDir Path folder) throws Exception {
        SharedProgram program = new SharedProgram(
                "zookeeper/java-client",
                "int myValue",
                List.of(new SharedProgram.CompileError(1, "semicolon expected", "")),
                Optional.empty());
        try (LocalClass teacher = new LocalClass(folder)) {
            Outcome outcome = new HelpRequestSender(new HelpRequest("", List.of(), Optional.of(program)))
                    .send(teacher.join("Ana"), false);

            assertThat(teacher.html()).contains("int myValue\n// 1: semicolon expected");
            assertThat(outcome.page().toString()).contains("an earlier version");
        }
    }
}
