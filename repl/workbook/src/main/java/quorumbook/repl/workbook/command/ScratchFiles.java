package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.RecordedInput;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LessonDefinitions;
import quorumbook.repl.workbook.program.SourceEdits;

/** Manages the file that {@code /edit} opens in a lesson without a program. The file has the definitions, and Java that did not compile. */
final class ScratchFiles {
    /** The session's definitions when each file was last run. */
    private final Map<Path, List<String>> definitionsAtLastRun = new HashMap<>();

    /** The initial text of the file. It is usually empty, but a teacher's exercise may provide starter text with commands. */
    static String starter(Workbook workbook) {
        return workbook.playground().isPresent()
                ? ""
                : workbook.content().starter(workbook.lesson().id()).orElse("");
    }

    /** Adds the definitions typed at the prompt to the file. After a restart, the file's version is kept, because it may be newer. */
    void addDefinitions(Workbook workbook, Path file) throws IOException, InterruptedException {
        ProgramSource before = parse(workbook, Files.exists(file) ? SavedText.read(file) : starter(workbook));
        ProgramSource text = before;
        for (String definition : workbook.definitions()) {
            ParsedInput each = ParsedInput.of(definition);
            boolean isNewer = definitionsAtLastRun.containsKey(file)
                    ? !definitionsAtLastRun.get(file).contains(definition)
                    : text.declarations().stream().noneMatch(each::redefines);
            text = isNewer ? SourceEdits.with(text, each, List.of(), any -> false) : text;
        }
        if (!text.inputs().containsAll(before.inputs())) {
            keepCopy(
                    workbook,
                    before,
                    "Your typed definitions have replaced those of the file. To get its earlier text: {0}");
        }
        // Avoid a needless write: the editor restores unsaved text only if the file has not been written since.
        if (!Files.exists(file) || !SavedText.read(file).equals(text.text())) {
            AtomicFiles.write(file, text.text());
        }
        definitionsAtLastRun.put(file, workbook.definitions());
    }

    /** Runs the file, and then removes the executed inputs from it, so that they do not run again after the next edit. */
    Reply run(Workbook workbook, Path file) throws IOException {
        String text = SavedText.read(file);
        workbook.session().interpreters().files().add(file, text);
        Set<String> succeeded = new HashSet<>();
        return Reply.run(
                text,
                (input, run) -> {
                    InputResult turn = run.get();
                    if (turn == InputResult.DONE) {
                        succeeded.add(input.strip());
                    }
                    return turn;
                },
                () -> removeWhatRan(workbook, file, succeeded));
    }

    /**
     * Removes the inputs that have run, including Java that threw. Definitions stay. A command that failed stays too, so that it can be
     * corrected.
     */
    private void removeWhatRan(Workbook workbook, Path file, Set<String> succeeded)
            throws IOException, InterruptedException {
        List<String> definitions = workbook.definitions();
        List<String> accepted = workbook.session().typedLines().all().stream()
                .map(RecordedInput::text)
                .toList();
        definitionsAtLastRun.put(file, definitions);
        Predicate<String> isDefinition =
                java -> definitions.stream().anyMatch(each -> LessonDefinitions.isWrittenIn(java, each));
        ProgramSource before = parse(workbook, SavedText.read(file));
        ProgramSource after = before.without(each -> Language.of(each.text()) == Language.JAVA
                ? accepted.contains(each.text()) && !isDefinition.test(each.text())
                : succeeded.contains(each.text()));
        if (!after.text().equals(before.text())) {
            keepCopy(
                    workbook,
                    before,
                    "The lines that have run were removed from the file. To get its earlier text: {0}");
            AtomicFiles.write(file, after.text());
        }
    }

    private static void keepCopy(Workbook workbook, ProgramSource text, String announcement) throws IOException {
        Path copy = workbook.programs().keepScratchCopy(workbook.location(), text.text());
        workbook.screen().show(Page.of(Span.faint(Texts.of(announcement, "/edit " + copy))));
    }

    private static ProgramSource parse(Workbook workbook, String text) {
        return new ProgramSource(text, new InputReader(workbook.session().interpreters()::isUnfinished));
    }
}
