package quorumbook.repl.workbook;

import java.nio.file.Path;
import java.util.Optional;
import quorumbook.repl.attempt.SessionHost;
import quorumbook.repl.classroom.learner.ClassroomLink;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.FolderPresence;
import quorumbook.repl.page.Screen;
import quorumbook.repl.workbook.program.LessonDefinitions;
import quorumbook.repl.workbook.program.ProgramStore;

/**
 * All stored data of a learner, and the link that shares some of it with a class. Besides the files in docs/contributing/formats.md, the
 * data folder has these:
 * <ul>
 * <li>{@code programs/TRACK/.NAME.jsh.start} is a program file's initial text. A program file that still has it may be regenerated.
 * <li>{@code definitions/TRACK/NAME.jsh} of a programming exercise, and the copies of opened files in {@code NAME.jsh.opened/}, are from
 * releases up to 1.3.0. {@link DataMigration} makes the program's file from them, and leaves them unchanged.
 * <li>{@code .lock} in a folder is locked while a file there is read and replaced.
 * <li>{@code .open} is locked by each open workbook. Without file locks, a workbook backs up files as if another workbook were open.
 * <li>{@code failure.html} and {@code feedback/} have pages of failing cases.
 * <li>{@code history} has the typed lines, and {@code language} has the language that was chosen last, for all courses.
 * </ul>
 */
record LearnerData(
        LearnerProgress progress,
        Solutions solutions,
        LessonDefinitions definitions,
        ProgramStore programs,
        UnfinishedAttempts unfinishedAttempts,
        ClassroomLink classroom,
        FolderPresence presence) {
    /**
     * @param journal the other files are stored beside it; if empty, the data is held in memory
     * @param temporaryFolder the folder for programs if there is no journal, because an editor needs a file
     */
    static LearnerData open(CourseContent content, Optional<Journal> journal, Path temporaryFolder, SessionHost host) {
        Screen screen = host.screen();
        LearnerProgress progress = LearnerProgress.of(journal, screen);
        Solutions solutions = Solutions.in(journal.map(each -> each.sibling("solutions")));
        // The journal may lack passes: copying in another computer's data folder replaces it, but keeps solutions.
        content.syllabus().lessons().stream().filter(solutions::isStored).forEach(progress.summary()::markSolved);
        Optional<Path> folder = journal.map(each -> each.sibling(".").normalize());
        LessonDefinitions definitions = new LessonDefinitions(folder, content, host.interpreters(), screen);
        ProgramStore programs =
                new ProgramStore(folder.orElse(temporaryFolder), content, host, definitions, TaskText.FOR_STARTERS);
        journal.ifPresent(each -> DataMigration.run(content, each, progress.summary(), programs, host));
        LearnerData data = new LearnerData(
                progress,
                solutions,
                definitions,
                programs,
                new UnfinishedAttempts(journal.map(each -> each.sibling("unfinished")), screen),
                ClassroomSetup.link(content, journal, progress.summary(), screen),
                new FolderPresence());
        data.classroom.progress().watchPrograms(id -> data.programs.origin(id).equals(Optional.of(id)));
        if (journal.isPresent() && data.presence.enter(journal.get().sibling("."))) {
            data.solutions.adopt();
            data.unfinishedAttempts.adopt();
        }
        return data;
    }
}
