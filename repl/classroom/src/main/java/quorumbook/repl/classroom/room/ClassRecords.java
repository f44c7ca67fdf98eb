package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.intake.Revision;

/**
 * A class's folder as {@code grade} reads it. It takes no lock, because the classroom may be running. That is safe, since the classroom
 * replaces each file atomically.
 */
public final class ClassRecords {
    private final Path root;
    private final List<ClassRow> rows;
    private final FeedbackFiles feedback;
    private final Function<Path, Optional<String>> keys;

    private record StoredVersion(String exercise, String sha256) {}

    private ClassRecords(Path root, List<ClassRow> rows, Function<Path, Optional<String>> keys) {
        this.root = root;
        this.rows = rows;
        this.feedback = new FeedbackFiles(root);
        this.keys = keys;
    }

    /** Returns the class's folder, if the path is its submissions folder or a learner's folder in there. No upload can imitate it. */
    public static Optional<Path> rootOf(Path given) throws IOException {
        return Stream.iterate(given.toRealPath(), Objects::nonNull, Path::getParent)
                .limit(2)
                .filter(path -> path.endsWith(ClassFolder.SUBMISSIONS))
                .flatMap(path -> Stream.ofNullable(path.getParent()))
                .filter(root -> Files.isDirectory(ClassFolder.learners(root)))
                .findFirst();
    }

    /** Reads the class. {@code keys} returns the key under which {@code grade} knows a folder of submissions, if there is one. */
    public static ClassRecords read(Path root, Function<Path, Optional<String>> keys, Consumer<String> warnings)
            throws IOException {
        List<Learner> workbooks = new ArrayList<>();
        for (String name : ClassFolder.names(ClassFolder.learners(root))) {
            try {
                if (name.matches(ClassFolder.LEARNER_FILE)) {
                    workbooks.add(Json.readFile(ClassFolder.learners(root).resolve(name), Learner.class));
                }
            } catch (IOException e) {
                warnings.accept(e.getMessage() + ". That learner's work is graded as a plain folder, without times.");
            }
        }
        return new ClassRecords(root, Register.read(ClassFolder.register(root)).rows(workbooks.stream()), keys);
    }

    public List<ClassRow> rows() {
        return rows;
    }

    /** The learners who have joined, but have handed in nothing. */
    public List<ClassRow> rowsWithoutWork() {
        return rows.stream()
                .filter(row -> !row.removed())
                .filter(row -> row.workbooks().stream().map(this::submissions).allMatch(Files::notExists))
                .toList();
    }

    public List<String> keys(ClassRow row) {
        return row.workbooks().stream().flatMap(each -> key(each).stream()).toList();
    }

    private Optional<String> key(Learner workbook) {
        return keys.apply(submissions(workbook));
    }

    private Path submissions(Learner workbook) {
        return root.resolve(ClassFolder.SUBMISSIONS).resolve(workbook.identity().folder());
    }

    public Learners learners() {
        return ClassRow.learners(rows, this::keys);
    }

    public FeedbackFiles feedback() {
        return feedback;
    }

    /** Drops removed learners' submissions. To those of the class's other learners, adds the name and the versions with their times. */
    public List<Intake> withClassData(List<Intake> intakes) throws IOException {
        Map<String, Intake> byKey = new LinkedHashMap<>();
        intakes.forEach(each -> byKey.put(each.learner(), each));
        for (ClassRow row : rows) {
            for (Learner workbook : row.workbooks()) {
                Intake intake = byKey.get(key(workbook).orElse(""));
                if (intake != null && row.removed()) {
                    byKey.remove(intake.learner());
                } else if (intake != null) {
                    byKey.put(
                            intake.learner(),
                            intake.with(
                                    row.identity(),
                                    revisions(workbook, intake.exercises().keySet())));
                }
            }
        }
        return List.copyOf(byKey.values());
    }

    private List<Revision> revisions(Learner workbook, Set<String> exercises) throws IOException {
        ArrivalLog log = ArrivalLog.read(ClassFolder.arrivals(root, workbook.identity()));
        Map<StoredVersion, byte[]> files = files(workbook);
        return log.versions().stream()
                .filter(each -> exercises.contains(each.exercise()))
                .flatMap(each -> Optional.ofNullable(files.get(new StoredVersion(each.exercise(), each.sha256())))
                        .flatMap(file -> Revision.of(each.exercise(), file, each.arrival()))
                        .stream())
                .toList();
    }

    /** Returns the SHA-256 of each text that the row's workbooks have handed in, computed as in grading results. */
    public Set<String> textHashes(ClassRow row) throws IOException {
        Set<String> textHashes = new HashSet<>();
        for (Learner workbook : row.workbooks()) {
            files(workbook)
                    .forEach((version, file) -> Revision.of(version.exercise(), file, Arrival.UNKNOWN)
                            .ifPresent(each -> textHashes.add(each.text().sha256())));
        }
        return textHashes;
    }

    private Map<StoredVersion, byte[]> files(Learner workbook) throws IOException {
        Map<StoredVersion, byte[]> files = new HashMap<>();
        // Read the current files first, so that a version that is being moved to the folder "earlier" is found in one
        // of the two folders.
        read(submissions(workbook), files);
        read(root.resolve(ClassFolder.EARLIER).resolve(workbook.identity().folder()), files);
        return files;
    }

    private static void read(Path folder, Map<StoredVersion, byte[]> files) throws IOException {
        for (String track : ClassFolder.names(folder)) {
            for (String name : ClassFolder.names(folder.resolve(track))) {
                if (name.endsWith(".jsh") && !name.startsWith(".")) {
                    byte[] file = StoredFile.bytes(folder.resolve(track).resolve(name));
                    files.put(
                            new StoredVersion(
                                    track + "/" + name.substring(0, name.indexOf('.')), DigestUtils.sha256Hex(file)),
                            file);
                }
            }
        }
    }
}
