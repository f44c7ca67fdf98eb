package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Typed;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.NormalizedText;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.page.Screen.EditResult;
import quorumbook.repl.workbook.Draft;
import quorumbook.repl.workbook.LessonDefinitions;
import quorumbook.repl.workbook.Playground;
import quorumbook.repl.workbook.Workbook;

/** Edits text in a full-screen editor and runs it. */
final class EditCommand implements CommandHandler<Workbook> {
    private final Map<LessonId, Draft> lessonDrafts = new HashMap<>();
    private final Map<Playground, Draft> playgroundDrafts = new WeakHashMap<>();

    private String before(Workbook workbook, Words words) throws InterruptedException {
        if (words.isEmpty()) {
            return draft(workbook);
        }
        Path file = words.path();
        try {
            return Files.exists(file) ? SavedText.read(file) : newFile(workbook);
        } catch (IOException e) {
            throw new IllegalArgumentException(OpenCommand.unreadable(file, e), e);
        }
    }

    /** In a later stage of a project, a new file begins with the program so far. */
    private String newFile(Workbook workbook) throws InterruptedException {
        return workbook.playground().isEmpty()
                        && workbook.book().stageBefore(workbook.lesson().id()).isPresent()
                ? draft(workbook)
                : starter(workbook);
    }

    /** The draft of the stage before, with its comments, as long as this stage has all of its definitions. */
    private Draft inherited(Workbook workbook, List<String> definitions) {
        return workbook.book()
                .stageBefore(workbook.lesson().id())
                .map(lessonDrafts::get)
                .filter(draft -> definitions.containsAll(draft.definitions()))
                .orElse(Draft.EMPTY);
    }

    private static String starter(Workbook workbook) {
        return workbook.playground().isPresent()
                ? ""
                : workbook.book()
                        .starter(workbook.book().firstStage(workbook.lesson().id()))
                        .orElse("");
    }

    /** The text of this lesson's last edit, with its comments and layout, and what was defined since. */
    String currentCode(Workbook workbook) throws InterruptedException {
        List<String> definitions = workbook.definitions();
        Draft draft = workbook.playground()
                .map(each -> playgroundDrafts.getOrDefault(each, Draft.EMPTY))
                .orElseGet(() -> lessonDrafts.getOrDefault(workbook.lesson().id(), inherited(workbook, definitions)));
        List<String> newer = definitions.stream()
                .filter(each -> !draft.definitions().contains(each))
                .toList();
        return draft.text() + InputReader.write(newer);
    }

    private String draft(Workbook workbook) throws InterruptedException {
        String text = currentCode(workbook);
        return text.isBlank() ? starter(workbook) : text;
    }

    /** Leaves out what has run, so that the next edit does not run it again. Definitions and Java with errors stay. */
    private void keepDraft(Workbook workbook, String edited) throws InterruptedException {
        List<String> definitions = workbook.definitions();
        List<String> accepted =
                workbook.session().typed().all().stream().map(Typed::text).toList();
        String text = "\n" + NormalizedText.of(edited).text().strip() + "\n";
        for (String each : new InputReader(workbook.session().interpreters()::isUnfinished).split(edited)) {
            String input = each.strip();
            boolean stays = Language.of(input) == Language.JAVA
                    && (!accepted.contains(input)
                            || definitions.stream().anyMatch(one -> LessonDefinitions.isWrittenIn(input, one)));
            if (!stays) {
                text = text.replaceFirst("\n" + Pattern.quote(each.stripTrailing()) + "[ \t]*\n", "\n");
            }
        }
        Draft draft = new Draft(text.substring(1), definitions);
        workbook.playground()
                .ifPresentOrElse(
                        each -> playgroundDrafts.put(each, draft),
                        () -> lessonDrafts.put(workbook.lesson().id(), draft));
    }

    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        // If this ends another attempt, the learner must be asked before writing anything.
        workbook.session().start();
        String before = before(workbook, words);
        Path file = words.isEmpty() ? Files.createTempFile("quorumbook", ".jsh") : words.path();
        if (words.isEmpty() || !Files.exists(file)) {
            AtomicFiles.write(file, before);
        }
        if (workbook.screen().edit(file, 1) != EditResult.SAVED) {
            return Reply.refused(
                    "Nothing was saved, so nothing was run. If no editor opened, write a file and run it with /open FILE.");
        }
        String text = SavedText.read(file);
        if (!words.isEmpty()) {
            workbook.session().interpreters().files().add(file, text);
            return Reply.run(SolutionFiles.submission(file, text));
        }
        Files.delete(file);
        return runAsDraft(workbook, text);
    }

    /** Runs the text, and shows it at the next edit. */
    Reply runAsDraft(Workbook workbook, String text) {
        Iterator<String> once = List.of(text).iterator();
        return Reply.runAll(() -> {
            if (once.hasNext()) {
                return Optional.of(once.next());
            }
            keepDraft(workbook, text);
            return Optional.empty();
        });
    }
}
