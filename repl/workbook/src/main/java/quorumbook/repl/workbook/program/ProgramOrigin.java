package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.repl.file.LessonFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;

/**
 * Supplies the initial text of a program's file.
 *
 * @param stageBefore the file of the project's previous stage
 * @param definitions the folder in which releases up to 1.3.0 stored programs; this class only reads it
 */
public record ProgramOrigin(
        Starter starter, Optional<ProgramFile> stageBefore, LessonFiles definitions, InputReader reader)
        implements ProgramFile.Origin {
    @Override
    public String initialText() throws IOException {
        return starter.withTask(stageBefore.isPresent() ? stageBefore.get().forNextStage() : starter.code());
    }

    @Override
    public Optional<String> legacyCode() throws IOException {
        Optional<String> stored = definitions.read(starter.lesson()).filter(text -> !text.isBlank());
        if (stored.isEmpty()) {
            return stored;
        }
        List<ParsedInput> saved = new ProgramSource(stored.get(), reader).inputs();
        String opened = openedFiles();
        StringBuilder code = new StringBuilder();
        for (ParsedInput each : saved) {
            ProgramSource.commentsAbove(each, opened)
                    .forEach(line -> code.append(line).append('\n'));
            code.append(each.text()).append("\n\n");
        }
        Predicate<ParsedInput> isWritten = part -> saved.stream()
                .anyMatch(each -> each.redefines(part)
                        || (part.isMethod() && each.methods().containsAll(part.names())));
        boolean isComplete = starter.requiredMethods().stream().allMatch(isWritten);
        String missingStarterCode = isComplete
                ? ""
                : new ProgramSource(starter.code(), reader).without(isWritten).text();
        return Optional.of(starter.withTask((code + missingStarterCode).stripTrailing() + "\n"));
    }

    /** The text of the stored copies of files opened with {@code /open}. Only these copies have the comments between definitions. */
    private String openedFiles() throws IOException {
        Path folder = Path.of(definitions.file(starter.lesson()) + ".opened");
        StringBuilder texts = new StringBuilder();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> copies = Files.list(folder)) {
                for (Path copy : copies.filter(Files::isRegularFile).sorted().toList()) {
                    texts.append(new String(StoredFile.bytes(copy), StandardCharsets.UTF_8))
                            .append("\n\n");
                }
            }
        }
        return texts.toString();
    }
}
