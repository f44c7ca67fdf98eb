package quorumbook.repl.workbook.command;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;

/** A learner's workbook with the first lesson open, in a folder of its own; no server runs before one is wanted. */
abstract class AtThePrompt {
    static final Path HOME = Path.of(System.getProperty("quorumbook.home"));

    @TempDir
    Path folder;

    final CapturingScreen screen = new CapturingScreen();
    AppContext app;
    Workbook workbook;
    PromptConversation dialogue;

    @BeforeEach
    void sitDown() {
        app = AppContext.begin(new Places(HOME, folder, folder), RuntimeChoice.PROCESSES);
        workbook = Workbook.inMemory(app, CourseContent.in(HOME), screen, () -> 1);
        dialogue = new PromptConversation(workbook);
        workbook.navigator().open(workbook.content().syllabus().first());
    }

    @AfterEach
    void leave() {
        workbook.close();
        app.close();
    }
}
