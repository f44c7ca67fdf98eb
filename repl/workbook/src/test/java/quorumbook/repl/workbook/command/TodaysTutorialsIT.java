package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import quorumbook.labs.await.Eventually;

/** Newer Java and a shell's syntax, in a lesson without servers. */
@Tag("ci")
@Tag("newer-jdk")
class TodaysTutorialsIT extends AtThePrompt {
    @Test
    void aCompactSourceFileRunsAsAClassWithTheFilesBesideIt() throws IOException {
        Files.writeString(folder.resolve("Clock.java"), "class Clock { static int hours = 41; }");
        Path file = Files.writeString(folder.resolve("Tally.java"), """
                final AtomicInteger tally = new AtomicInteger(start());
                int start() { return Clock.hours; }
                void main(String[] words) {
                    System.out.println(List.of(words) + " " + this.tally.incrementAndGet());
                }
                """);

        dialogue.submitAll("/open " + file + "\n/open " + file + " pears");

        assertThat(screen.text()).contains("[] 42", "[pears] 42");
    }

    @Test
    void shellVariablesFillAHereDocumentAndJavasAssignmentsStayJava() {
        dialogue.submitAll("""
                TOPIC=apples
                TOPIC=pears
                export MY_URL=http://$TOPIC:9092
                int N = 1
                N=2
                cat <<EOF > '%s'
                {"url": "${MY_URL}", "n": $N}
                EOF
                other=plums
                """.formatted(folder.resolve("a.json")));

        assertThat(folder.resolve("a.json")).hasContent("{\"url\": \"http://pears:9092\", \"n\": 2}");
        assertThat(screen.text()).contains("var other = \"plums\"").doesNotContain("Error");
    }

    @Test
    @EnabledForJreRange(minVersion = 21)
    void ctrlCEndsAVirtualThread() throws Exception {
        CompletableFuture<?> running = CompletableFuture.runAsync(() -> dialogue.submit("""
                Thread.ofVirtual().start(() -> {
                    System.out.println("ticking");
                    try { new CountDownLatch(1).await(); } catch (InterruptedException e) { System.out.println("has ended"); }
                }).join();
                """));
        assertThat(Eventually.holds(Duration.ofMinutes(2), () -> screen.text().contains("ticking")))
                .isTrue();

        dialogue.interrupt();
        running.get();

        assertThat(Eventually.holds(Duration.ofMinutes(1), () -> screen.text().contains("has ended")))
                .isTrue();
    }
}
