package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.engine.snippet.OpenedFiles;
import quorumbook.repl.file.StoredFile;

/** Keeps copies of the files from which a lesson's definitions were opened, so that their lines can be named after a restart. */
final class DefinitionSources {
    private final Path folder;

    /** @param definitions the lesson's file of definitions, beside which the copies are */
    DefinitionSources(Path definitions) {
        this.folder = definitions.resolveSibling(definitions.getFileName() + ".opened");
    }

    /** Replaces the copies with those of the files that hold one of the definitions. */
    void store(OpenedFiles files, List<String> definitions) throws IOException {
        Map<String, String> wanted = new HashMap<>(files.texts());
        // Another workbook may have opened other files.
        for (Path copy : copies()) {
            wanted.putIfAbsent(name(copy), StoredFile.text(copy));
        }
        wanted.entrySet()
                .removeIf(file -> file.getKey().isEmpty()
                        || definitions.stream()
                                .noneMatch(each ->
                                        LessonDefinitions.isWrittenIn(file.getValue(), each.replace("\r\n", "\n"))));
        for (Path copy : copies()) {
            if (!wanted.containsKey(name(copy))) {
                Files.delete(copy);
            } else if (StoredFile.text(copy).equals(wanted.get(name(copy)))) {
                wanted.remove(name(copy));
            }
        }
        for (Map.Entry<String, String> file : wanted.entrySet()) {
            AtomicFiles.write(folder.resolve(file.getKey()), file.getValue());
        }
    }

    void restore(OpenedFiles files) throws IOException {
        for (Path copy : copies()) {
            files.add(copy, StoredFile.text(copy));
        }
    }

    private static String name(Path copy) {
        return String.valueOf(copy.getFileName());
    }

    private List<Path> copies() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
