package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.LessonFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;

/**
 * The part of a data folder's migration that concerns programs. Releases up to 1.3.0 stored a program as a list of definitions.
 *
 * @param definitions the folder of those lists, which stays unchanged
 */
public record ProgramMigration(ProgramStore programs, LessonFiles definitions, InputReader reader) {
    /** Writes the exercise's stored definitions as its program, unless it has ever had a program's file. */
    public void convert(LessonId lesson) throws IOException {
        Optional<LearnerProgram> program =
                Files.exists(definitions.file(lesson)) ? programs.of(lesson) : Optional.empty();
        if (program.isEmpty() || program.get().file().wasCreated()) {
            return;
        }
        Optional<String> stored = definitions.read(lesson).filter(text -> !text.isBlank());
        if (stored.isPresent()) {
            program.get()
                    .file()
                    .createWith(asProgram(stored.get(), program.get().starter()));
        }
    }

    private String asProgram(String stored, Starter starter) throws IOException {
        List<ParsedInput> saved = new ProgramSource(stored, reader).inputs();
        String opened = openedFiles(starter.lesson());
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
        return starter.withTask((code + missingStarterCode).stripTrailing() + "\n");
    }

    /** The text of the stored copies of files opened with {@code /open}. Only these copies have the comments between definitions. */
    private String openedFiles(LessonId lesson) throws IOException {
        Path folder = Path.of(definitions.file(lesson) + ".opened");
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
