package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Screen;
import quorumbook.repl.workbook.Workbook;

/** What was typed and not done: by whose fault, whoever judges it must know. */
class TroubleIT extends AtThePrompt {
    private static final Pattern PROCESS = Pattern.compile("process (\\d+) runs");

    @BeforeEach
    void openAnExercise() {
        workbook.navigator().open(LessonId.of("zookeeper/node-kinds"));
    }

    private void failed(String line) {
        assertThat(dialogue.submit(line)).as(line).isEqualTo(InputResult.FAILED);
    }

    @Test
    void whatMakesNoSenseAsThingsAreIsNoTroubleOfOurs() {
        failed("/start zk1");
        failed("/start zk9");
        failed("/kill leader");
        assertThat(screen.text()).contains("In an exercise, use the server's name.");
        failed("/logs zk99999999999");
        failed("zk set -v x /a b");
        failed("zk ls / | grep -E '('");
        failed("zk ls / > " + folder);
        failed("class A extends A {}");
        failed("/predict no-question 5");
        assertThat(dialogue.submit("/stop zk1")).isEqualTo(InputResult.DONE);
        failed("/predict after-delete 5");
        failed("/kill zk1");

        assertThat(workbook.session().infrastructureFailure()).isEmpty();
    }

    @Test
    void aServerThatDoesNotAnswerThoughNobodyHasStoppedItIs() throws Exception {
        assertThat(dialogue.submit("/restart zk1")).isEqualTo(InputResult.DONE);
        assertThat(dialogue.submit("/await")).isEqualTo(InputResult.DONE);
        String server = PROCESS.matcher(screen.text())
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow()
                .replaceAll("\\D", "");
        signal("STOP", server);
        try {
            failed("/predict after-delete 5");
        } finally {
            signal("CONT", server);
        }

        assertThat(workbook.session().infrastructureFailure()).get().asString().isNotBlank();
    }

    @Test
    void anExceptionOfOursIs() {
        Screen broken = (Screen) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Screen.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("busy") && arguments[0].equals("looking at the servers")) {
                        throw new IllegalStateException("a bug");
                    }
                    return method.invoke(screen, arguments);
                });
        workbook.close();
        workbook = Workbook.inMemory(app, workbook.content(), broken, () -> 1);
        openAnExercise();

        assertThat(InputDispatcher.forSubmission(workbook.session()).submit("/predict after-delete 5"))
                .isEqualTo(InputResult.FAILED);

        assertThat(screen.text()).contains("on our side");
        assertThat(workbook.session().infrastructureFailure()).get().asString().contains("a bug");
    }

    private static void signal(String name, String process) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, process).start().waitFor())
                .isZero();
    }
}
