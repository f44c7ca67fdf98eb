package quorumbook.repl.grading.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.lessons.text.DecodedText;

/** The set of files that one grading platform needs in order to run Quorumbook. */
public enum PlatformKit {
    GRADESCOPE(
            "gradescope",
            List.of(
                    new KitFile("setup.sh", "setup.sh"),
                    new KitFile("run_autograder.sh", "run_autograder"),
                    new KitFile("course.conf.sh", "course.conf.sh"),
                    new KitFile("unfinished.json", "unfinished.json"),
                    new KitFile("earlier.jq", "earlier.jq"),
                    KitFile.DOWNLOAD,
                    new KitFile("README.md", "README.md"))),
    CLASSROOM50(
            "classroom50",
            List.of(
                    new KitFile("autograder.py", "autograder.py"),
                    new KitFile("course_conf.py", "course_conf.py"),
                    new KitFile("runtime.json", "runtime.json"),
                    KitFile.DOWNLOAD,
                    new KitFile("README.md", "README.md"))),
    CI(
            "ci",
            List.of(
                    new KitFile("workflow.yml", ".github/workflows/quorumbook.yml"),
                    new KitFile("quorumbook-ci.sh", "quorumbook-ci.sh"),
                    KitFile.DOWNLOAD,
                    new KitFile("README.md", "quorumbook-ci.md")));

    /** The folder in which a kit's scripts look for a course. */
    public static final String COURSE_FOLDER = "quorumbook-course";

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // the list comes from List.of, so it is immutable
    private final List<KitFile> kitFiles;

    PlatformKit(String id, List<KitFile> kitFiles) {
        this.id = id;
        this.kitFiles = kitFiles;
    }

    /** The kit with that name on the command line. */
    public static Optional<PlatformKit> named(String id) {
        return Stream.of(values()).filter(kit -> kit.id.equals(id)).findFirst();
    }

    public static List<String> names() {
        return Stream.of(values()).map(kit -> kit.id).toList();
    }

    /** Whether the kit has a configuration file. The CI kit's script takes the exercises and the rubric as options instead. */
    public boolean hasConfiguration() {
        return this != CI;
    }

    /** The kit's files that already exist in the folder. A symbolic link counts, whatever its target. */
    public List<Path> presentIn(Path folder, AutograderConfig config) throws IOException {
        return files(config).keySet().stream()
                .map(folder::resolve)
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /**
     * Writes all files, and overwrites existing ones. A symbolic link is replaced, not followed. Returns the files, with the README last.
     */
    public List<Path> write(Path folder, AutograderConfig config) throws IOException {
        List<Path> written = new ArrayList<>();
        for (Map.Entry<String, String> each : files(config).entrySet()) {
            Path file = folder.resolve(each.getKey());
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.deleteIfExists(file);
            Files.writeString(file, each.getValue());
            if (each.getValue().startsWith("#!")
                    && Files.getFileAttributeView(file, PosixFileAttributeView.class) != null) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            written.add(file);
        }
        return written;
    }

    /** The text of each file, by its path. */
    private Map<String, String> files(AutograderConfig config) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        if (config.rubric().isPresent()) {
            files.put("rubric.yaml", DecodedText.read(config.rubric().get()).text());
        }
        if (this == GRADESCOPE) {
            config.termFile().ifPresent(text -> files.put("term.yaml", text));
        }
        for (KitFile kitFile : kitFiles) {
            files.put(
                    kitFile.target(), config.exercises().isEmpty() ? text(kitFile) : configured(text(kitFile), config));
        }
        return files;
    }

    private String configured(String text, AutograderConfig config) {
        String textWithExercises = text.replaceFirst(
                "(?m)^exercises=\".*\"$", "exercises=\"" + String.join(",", config.exercises()) + "\"");
        long deadline = Duration.ofMinutes(config.timeoutMinutes() - 1L).toSeconds();
        return this == GRADESCOPE
                ? textWithExercises.replaceFirst("(?m)^deadline=\\d+$", "deadline=" + deadline)
                : textWithExercises;
    }

    /** The file's text with LF line endings, which shells require, even if the project was checked out with CRLF. */
    private String text(KitFile kitFile) throws IOException {
        String name = kitFile.equals(KitFile.DOWNLOAD) ? kitFile.resource() : id + "/" + kitFile.resource();
        try (InputStream in = PlatformKit.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException("The program is incomplete: it has no " + name + ". Build it again.");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }

    private record KitFile(String resource, String target) {
        /** The one file that all kits share. */
        static final KitFile DOWNLOAD = new KitFile("get-quorumbook.sh", "get-quorumbook.sh");
    }
}
