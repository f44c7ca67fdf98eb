package quorumbook.repl.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.site.data.ExampleRecorder;
import quorumbook.repl.site.data.LessonData;
import quorumbook.repl.workbook.web.RecordedRun;

/** Records a teacher's lesson on one ZooKeeper server. */
class ExampleRecorderIT {
    @TempDir
    Path folder;

    @Test
    void storesEachExamplesOutputAndTheDemo() throws Exception {
        Path track = Files.createDirectories(folder.resolve("course/shop"));
        Files.writeString(track.resolveSibling("syllabus.yaml"), "tracks: [{name: shop, title: Shop, lessons: [one]}]");
        Files.writeString(track.resolve("one.demo.jsh"), "/kill zk1\n");
        Files.writeString(track.resolve("one.md"), """
                ---
                title: One
                cluster: zookeeper
                ---
                ```zk run
                zk create /a
                ```

                ```zk run
                zk get /b
                ```
                """);
        Places places = new Places(Places.ofThisUser().home(), folder.resolve("data"), folder.resolve("state"));
        CourseContent content = CourseContent.of(places, Optional.of(folder.resolve("course")));
        Lesson lesson = content.lesson(LessonId.of("shop/one"));

        try (AppContext app = AppContext.begin(places, RuntimeChoice.PROCESSES);
                ExampleRecorder recorder = new ExampleRecorder(app, content)) {
            assertThat(recorder.record(lesson)).containsExactly("zk get /b");
        }

        LessonData data = new LessonData(lesson);
        assertThat(data.needsRecording()).isFalse();
        assertThat(data.outputs().examples())
                .extracting(example -> example.outputIn("en"))
                .containsExactly("Created /a", "Node does not exist: /b");
        assertThat(RecordedRun.of(data.demo().orElseThrow()).stages())
                .extracting(stage -> stage.rows().get(0).summary())
                .startsWith("Standalone · 1 of 1 running")
                .endsWith("No leader · 0 of 1 running");
    }
}
