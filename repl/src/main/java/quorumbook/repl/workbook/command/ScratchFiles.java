package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.attempt.Typed;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.workbook.LessonDefinitions;
import quorumbook.repl.workbook.Workbook;

/** The text of {@code /edit} where no program is asked for. It has the definitions, and the Java that did not compile. */
final class ScratchFiles {
    /** The session's definitions when each file was last run. */
    private final Map<Path, List<String>> known = new HashMap<>();

    /** A teacher's exercise may have a starter with commands. */
    static String starter(Workbook workbook) {
        return workbook.playground().isPresent()
                ? ""
                : workbook.book().starter(workbook.lesson().id()).orElse("");
    }

    /** Adds what was defined at the prompt. After a restart the file's own version may be the newer one, so it stays. */
    void addDefinitions(Workbook workbook, Path file) throws IOException, InterruptedException {
        ProgramSource text = parse(workbook, Files.exists(file) ? SavedText.read(file) : starter(workbook));
        for (String definition : workbook.definitions()) {
            ParsedInput each = ParsedInput.of(definition);
            boolean isNewer = known.containsKey(file)
                    ? !known.get(file).contains(definition)
                    : text.declarations().stream().noneMatch(each::redefines);
            text = isNewer ? text.with(each, List.of(), any -> false) : text;
        }
        // The editor restores unsaved text only if the file was not written since.
        if (!Files.exists(file) || !SavedText.read(file).equals(text.text())) {
            AtomicFiles.write(file, text.text());
        }
        known.put(file, workbook.definitions());
    }

    /** Runs the file, and then removes what has run from it, so that the next edit does not run that again. */
    Reply run(Workbook workbook, Path file) throws IOException {
        String text = SavedText.read(file);
        workbook.session().interpreters().files().add(file, text);
        Iterator<String> once = List.of(text).iterator();
        return Reply.runAll(() -> {
            if (once.hasNext()) {
                return Optional.of(once.next());
            }
            List<String> definitions = workbook.definitions();
            List<String> accepted =
                    workbook.session().typed().all().stream().map(Typed::text).toList();
            known.put(file, definitions);
            AtomicFiles.write(
                    file,
                    parse(workbook, SavedText.read(file))
                            .without(each -> text.contains(each.text())
                                    && (Language.of(each.text()) != Language.JAVA
                                            || (accepted.contains(each.text())
                                                    && definitions.stream()
                                                            .noneMatch(one ->
                                                                    LessonDefinitions.isWrittenIn(each.text(), one)))))
                            .text());
            return Optional.empty();
        });
    }

    private static ProgramSource parse(Workbook workbook, String text) {
        return new ProgramSource(text, new InputReader(workbook.session().interpreters()::isUnfinished));
    }
}
