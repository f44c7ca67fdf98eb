package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Verdict;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.workbook.Workbook;

/** A learner solves the Kafka exercise that docs/authoring/kit.md shows. Its Java is read from that page. */
@Tag("ci")
class GuideExerciseIT extends AtThePrompt {
    @Test
    void onlyTheRightPredictionPasses() throws Exception {
        Path course = folder.resolve("course");
        Matcher java = Pattern.compile("(?s)```java\n(package shop\\.orders;.*?)```")
                .matcher(Files.readString(HOME.resolve("docs/authoring/kit.md")));
        assertThat(java.find()).isTrue();
        AtomicFiles.write(course.resolve("shop/orders/Orders.java"), java.group(1));
        AtomicFiles.write(
                course.resolve("shop/orders.md"), "---\ntitle: Orders\n---\n```predict offset\nWhich offset?\n```\n");
        AtomicFiles.write(course.resolve("syllabus.yaml"), "tracks: [{name: shop, title: Shop, lessons: [orders]}]");
        workbook.close();
        CourseContent content = CourseContent.of(app.places(), Optional.of(course));
        workbook = new Workbook(app, content, screen, Optional.empty(), () -> 1, app::clusters);
        dialogue = new PromptConversation(workbook);
        workbook.navigator().open(LessonId.of("shop/orders"));

        assertThat(outcomeOf(3)).isEqualTo(Verdict.Outcome.FAIL);
        assertThat(outcomeOf(2)).isEqualTo(Verdict.Outcome.PASS);
    }

    private Verdict.Outcome outcomeOf(int prediction) throws InterruptedException {
        dialogue.submitAll("/predict offset " + prediction + "\n/check");
        return workbook.session().latestReport().orElseThrow().outcome();
    }
}
