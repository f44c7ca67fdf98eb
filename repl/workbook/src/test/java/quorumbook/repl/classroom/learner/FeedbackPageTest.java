package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.FailingCase;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.i18n.Translator;

class FeedbackPageTest {
    @Test
    void aFailingCaseIsDrawnOnTheLearnersMachineWithinItsFolder(@TempDir Path folder) throws IOException {
        Feedback.Grade grade = new Feedback.Grade(Optional.of("0"), "1");
        History history = new History(
                new Given(1, Map.of()), List.of(new Event.Reported(Instant.EPOCH, "copy 1", "acquired", "<b>")));
        Feedback.GradedExercise exercise = new Feedback.GradedExercise(
                "../zookeeper/lock",
                grade,
                List.of(),
                "",
                List.of(new Feedback.FailedCheck("one", Sentence.of("a"), Sentence.of("b"), Sentence.of("c"))),
                FailingCase.of("one", List.of(0), history, "myLock();"));
        Feedback sent =
                new Feedback(List.of(new Feedback.GradedAssignment("week 1", Instant.EPOCH, grade, List.of(exercise))));

        String text = FeedbackPage.of(Json.decode(Json.encode(sent), Feedback.class), Optional.of(folder))
                .translatedText();

        try (Stream<Path> files = Files.list(folder)) {
            Path page = files.findFirst().orElseThrow();
            assertThat(text).contains(page.toUri().toString());
            assertThat(Files.readString(page)).contains("myLock();", "acquired&quot;, &lt;b&gt;");
        }
    }

    @Test
    void aFailedCheckIsTranslatedAfterItWasStoredAndSent(@TempDir Path folder) throws IOException {
        Feedback.Grade grade = new Feedback.Grade(Optional.of("0"), "1");
        Feedback.FailedCheck check = new Feedback.FailedCheck(
                "exists",
                Sentence.of("it exists"),
                Sentence.of("/a"),
                Sentence.of(Texts.of("saw {0}", Texts.of("{0} znodes", 2))));
        Feedback.GradedExercise exercise =
                new Feedback.GradedExercise("zookeeper/tree", grade, List.of(), "it exists\nGood", List.of(check));
        Feedback released =
                new Feedback(List.of(new Feedback.GradedAssignment("week 1", Instant.EPOCH, grade, List.of(exercise))));
        Path file = folder.resolve("feedback.json");
        Json.writeFile(file, released);

        Feedback received = Json.decode(Json.encode(Json.readFile(file, Feedback.class)), Feedback.class);

        assertThat(received).isEqualTo(released);
        Translator chinese = new Translator(
                "zh", Map.of("it exists", "它存在", "saw {0}", "看到 {0}", "{0} znodes", "{0} 个节点"), Map.of());
        try (Translator.Scope ignored = chinese.selectForThread()) {
            assertThat(FeedbackPage.of(received, Optional.empty()).translatedText())
                    .contains("它存在", "看到 2 个节点", "Your teacher: it exists\n    Good");
        }
    }
}
