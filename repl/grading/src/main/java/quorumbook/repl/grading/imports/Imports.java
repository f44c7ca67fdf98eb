package quorumbook.repl.grading.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.imports.Import.WorksheetFile;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.StateFile;
import quorumbook.repl.grading.term.Term;

/** The imports of a grades folder, in the order in which they were last imported. Changes stay in memory until they are saved. */
public final class Imports {
    private static final StateFile<Content> FILE = new StateFile<>("imports.json", Content.class);
    private static final int VERSION = 1;

    private final Path gradesFolder;
    private final ImportFiles files;
    private final List<Import> all = new ArrayList<>();
    private Optional<Content> stored;

    record Content(int version, List<Import> imports) {}

    /**
     * The submissions that a command has read, before they are stored as an import.
     *
     * @param texts by their SHA-256
     */
    public record ReadSubmissions(
            Kind kind, List<Path> paths, List<Submitted> uploads, Map<String, String> texts, List<String> remarks) {
        /** @param forAllExercises the same submissions as {@code named}, read for every exercise and not only for those that the command names */
        public static ReadSubmissions of(Kind kind, List<Path> paths, Intakes named, List<Intake> forAllExercises) {
            Map<String, Intake> byKey =
                    forAllExercises.stream().collect(Collectors.toMap(Intake::learner, each -> each));
            Map<String, String> texts = new HashMap<>();
            List<Submitted> uploads = named.learners().stream()
                    .map(each -> Submitted.of(each, Optional.ofNullable(byKey.get(each.learner())), texts))
                    .toList();
            return new ReadSubmissions(kind, paths, uploads, texts, named.remarks());
        }

        public static List<Submitted> uploads(List<Intake> forAllExercises) {
            return forAllExercises.stream()
                    .map(each -> Submitted.of(each, Optional.empty(), new HashMap<>()))
                    .toList();
        }
    }

    private Imports(Path gradesFolder) {
        this.gradesFolder = gradesFolder;
        files = new ImportFiles(gradesFolder);
        stored = FILE.read(gradesFolder);
    }

    /** @throws IllegalArgumentException if the list of imports cannot be read */
    public static Imports in(Path gradesFolder) {
        Imports imports = new Imports(gradesFolder);
        if (imports.stored.filter(each -> each.version() != VERSION).isPresent()) {
            throw new IllegalArgumentException(Message.of(
                    "A newer release has written {0}. Update Quorumbook.", gradesFolder.resolve(FILE.name())));
        }
        imports.stored.ifPresent(content -> imports.all.addAll(content.imports()));
        return imports;
    }

    /** Whether the folder has results from an earlier release, which did not store imports. */
    public boolean needMigration() throws IOException {
        return stored.isEmpty() && !Store.learners(gradesFolder).isEmpty();
    }

    /** Whether another run has changed the stored list of imports since this object read it. */
    public boolean areOutdated() {
        return !stored.equals(FILE.read(gradesFolder));
    }

    /** The imports that are not withdrawn. */
    public List<Import> active() {
        return all.stream().filter(each -> !each.withdrawn()).toList();
    }

    public List<Submitted> uploads(Import source) {
        return files.uploads(source);
    }

    public Roster worksheet(WorksheetFile file) {
        return files.worksheet(file);
    }

    public Map<String, String> texts(Import source, Set<String> sha256s) throws IOException {
        return files.texts(source, sha256s);
    }

    /** @throws IllegalArgumentException if there is no such import */
    public void withdraw(int number) {
        Import found = all.stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(Message.of(
                        "{0} has no import {1}. The end of its report lists the imports with their numbers.",
                        gradesFolder, number)));
        all.set(all.indexOf(found), found.asWithdrawn());
    }

    /** Adds the submissions as a new import and returns that import. It replaces any earlier import of the same source. */
    public Import add(ReadSubmissions reading, Scope scope, List<Path> worksheets, Term term) throws IOException {
        List<WorksheetFile> sheets = new ArrayList<>();
        for (Path each : worksheets) {
            sheets.add(files.addWorksheet(each));
        }
        Import next = new Import(
                1 + all.stream().mapToInt(Import::number).max().orElse(0),
                reading.kind(),
                Import.absolute(reading.paths()),
                Instant.now(),
                scope,
                files.add(withAnonymousKeys(reading.uploads()), reading.texts()),
                sheets,
                reading.remarks(),
                false);
        if (next.kind() == Kind.DOWNLOAD) {
            next = shareScopeWithSameAssignment(next, term);
        }
        for (Import earlier : List.copyOf(all)) {
            if (isReplaced(earlier, next, term)) {
                all.remove(earlier);
                next = next.replacing(earlier);
            }
        }
        all.add(next);
        return next;
    }

    /** Links each upload to its earlier anonymous key, so that its verdicts and marks are kept when Canvas or Moodle reveals its author. */
    private List<Submitted> withAnonymousKeys(List<Submitted> uploads) {
        Map<String, String> anonymous = new HashMap<>();
        active().stream()
                .flatMap(each -> uploads(each).stream())
                .filter(each ->
                        each.identity().hidesName() || !each.anonymousKey().isEmpty())
                .forEach(each -> anonymous.put(each.fingerprint(), each.receiptKey()));
        return uploads.stream()
                .map(each -> each.identity().hidesName() || anonymous.isEmpty()
                        ? each
                        : each.withAnonymousKey(anonymous.getOrDefault(each.fingerprint(), "")))
                .toList();
    }

    /** Applies the exercises that the teacher has named for a download to the earlier downloads of the same assignment too. */
    private Import shareScopeWithSameAssignment(Import next, Term term) {
        List<Import> earlier = ofSameAssignment(uploads(next), participants(next));
        List<String> before = earlier.stream()
                .flatMap(each -> exercisesEverNamed(each, term))
                .distinct()
                .sorted()
                .toList();
        Scope scope = next.scope().mergedWithPrevious(before, term);
        all.replaceAll(each -> earlier.contains(each) ? each.with(scope) : each);
        return next.with(scope);
    }

    private Stream<String> exercisesEverNamed(Import download, Term term) {
        boolean countsForAll = download.scope().exercises().isEmpty() && term.equals(Term.NONE);
        return countsForAll
                ? uploads(download).stream().flatMap(each -> each.texts().keySet().stream())
                : Stream.concat(download.scope().exercisesIn(term).stream(), download.scope().earlier().stream());
    }

    /**
     * Finds the earlier downloads of the same Canvas or Moodle assignment, which have mostly the same uploads. One shared upload is not
     * enough, because Canvas lets a student hand in one stored file twice.
     *
     * @param participants Moodle's participant numbers in the download's worksheets. They differ between assignments, unlike a group's id.
     */
    public List<Import> ofSameAssignment(List<Submitted> uploads, Set<String> participants) {
        Set<String> ownFingerprints = fingerprints(uploads);
        return active().stream()
                .filter(each -> each.kind() == Kind.DOWNLOAD)
                .filter(each -> {
                    Set<String> otherFingerprints = fingerprints(uploads(each));
                    long shared = otherFingerprints.stream()
                            .filter(ownFingerprints::contains)
                            .count();
                    return ownFingerprints.equals(otherFingerprints)
                            || (2 * shared > Math.min(ownFingerprints.size(), otherFingerprints.size())
                                    && mayBeSame(participants, participants(each)));
                })
                .toList();
    }

    private static boolean mayBeSame(Set<String> participants, Set<String> others) {
        return participants.isEmpty() || others.isEmpty() || !Collections.disjoint(participants, others);
    }

    /** Moodle's participant numbers in the worksheet that was last imported with this import. */
    public Set<String> participants(Import source) {
        return source.worksheets().stream()
                .limit(1)
                .flatMap(each -> worksheet(each).participants().stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> fingerprints(List<Submitted> uploads) {
        return uploads.stream().map(Submitted::fingerprint).collect(Collectors.toSet());
    }

    private boolean isReplaced(Import earlier, Import next, Term term) {
        if (earlier.kind() != next.kind() || earlier.withdrawn()) {
            return false;
        }
        return switch (next.kind()) {
            case DOWNLOAD -> fingerprints(uploads(earlier)).equals(fingerprints(uploads(next)));
            case WORKSHEET -> areMostlySame(participants(earlier), participants(next));
            case FOLDER, CLASSROOM ->
                isOfSameFolder(earlier, next, term)
                        && learnersWithWorkOnlyIn(earlier, next, term).isEmpty();
            case EARLIER_RELEASE -> false;
        };
    }

    /** Tolerates students who have joined or left, but not a worksheet of a single section, which must not replace the full worksheet. */
    private static boolean areMostlySame(Set<String> participants, Set<String> others) {
        return 2 * participants.stream().filter(others::contains).count()
                > Math.max(participants.size(), others.size());
    }

    /** Whether the later import was read from the same paths, for at least the same exercises. */
    public boolean isOfSameFolder(Import earlier, Import later, Term term) {
        List<String> exercises = later.scope().exercisesIn(term);
        boolean hasAllExercises = exercises.isEmpty()
                || (!earlier.scope().exercises().isEmpty()
                        && exercises.containsAll(earlier.scope().exercisesIn(term)));
        return earlier.paths().equals(later.paths()) && hasAllExercises;
    }

    /**
     * The learners of the earlier import whom the later import lacks, or for whom it lacks an answer. Their earlier work still counts,
     * because a folder may be reused.
     */
    public List<String> learnersWithWorkOnlyIn(Import earlier, Import later, Term term) {
        Map<String, Submitted> present =
                uploads(later).stream().collect(Collectors.toMap(Submitted::key, each -> each));
        List<String> named = earlier.scope().exercisesIn(term);
        Predicate<String> counts = exercise -> named.isEmpty() || named.contains(exercise);
        return uploads(earlier).stream()
                .filter(old -> {
                    Submitted now = present.get(old.key());
                    return now == null
                            || !old.texts().keySet().stream().filter(counts).allMatch(now.texts()::containsKey);
                })
                .map(Submitted::key)
                .toList();
    }

    /** Saves the changes. The list of imports is written after the files that it refers to, so a crash leaves the imports as they were. */
    public void save(Store store) throws IOException {
        files.save();
        Content content = new Content(VERSION, List.copyOf(all));
        if (!stored.equals(Optional.of(content))) {
            FILE.write(store, content);
            stored = Optional.of(content);
        }
        files.keepOnly(all);
    }
}
