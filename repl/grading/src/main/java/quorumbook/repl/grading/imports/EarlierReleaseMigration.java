package quorumbook.repl.grading.imports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.imports.Submitted.Version;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.StateFile;
import quorumbook.repl.grading.term.Term;

/**
 * Migrates the results that releases up to 1.11.0 have stored into imports. Each assignment gets its own import,
 * and so does each exercise that the teacher named outside an assignment, so that the teacher can withdraw one week whose points were
 * wrong. The old files are not changed.
 */
public final class EarlierReleaseMigration {
    private static final StateFile<HandInsFile> HAND_INS = new StateFile<>("hand-ins.json", HandInsFile.class);

    private final Path gradesFolder;
    private final Store store;

    /** @param term whether any grading run used a file with assignments and deadlines */
    record HandInsFile(boolean term, List<StoredHandIn> handIns) {}

    /** @param origin {@code COPY} for a text that was only uploaded to another assignment */
    record StoredHandIn(String learner, String exercise, String submitted, Arrival arrival, Optional<String> origin) {
        boolean isCopy() {
            return origin.equals(Optional.of("COPY"));
        }
    }

    public EarlierReleaseMigration(Path gradesFolder, Store store) {
        this.gradesFolder = gradesFolder;
        this.store = store;
    }

    public static boolean hadTerm(Path gradesFolder) {
        return HAND_INS.read(gradesFolder).filter(HandInsFile::term).isPresent();
    }

    public void addTo(Imports imports, Term term) throws IOException {
        Map<List<String>, List<StoredHandIn>> handIns = HAND_INS.read(gradesFolder).stream()
                .flatMap(each -> each.handIns().stream())
                .collect(Collectors.groupingBy(each -> List.of(each.learner(), each.exercise())));
        Function<AttemptResult, List<StoredHandIn>> history =
                result -> handIns.getOrDefault(List.of(result.learner(), result.exercise()), List.of());
        Path assignedFile = gradesFolder.resolve("assigned.txt");
        List<String> namedExercises = Files.exists(assignedFile)
                ? new String(StoredFile.bytes(assignedFile), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .toList()
                : List.of();
        Map<String, List<AttemptResult>> byAssignment = store.latest().stream()
                .filter(result -> history.apply(result).stream()
                        .noneMatch(each -> each.isCopy() && each.submitted().equals(result.submitted())))
                .collect(Collectors.groupingBy(
                        result -> term.findByExercise(result.exercise())
                                .map(Assignment::name)
                                .orElse(namedExercises.contains(result.exercise()) ? result.exercise() : ""),
                        TreeMap::new,
                        Collectors.toList()));
        for (List<AttemptResult> results : byAssignment.values()) {
            List<String> exercises = results.stream()
                    .map(AttemptResult::exercise)
                    .filter(namedExercises::contains)
                    .toList();
            Instant lastGraded = Collections.max(
                    results.stream().map(AttemptResult::gradedAt).toList());
            imports.add(read(results, history), Scope.of(exercises, Term.NONE), List.of(), term, lastGraded);
        }
    }

    private Imports.ReadSubmissions read(
            List<AttemptResult> latest, Function<AttemptResult, List<StoredHandIn>> history) throws IOException {
        Learners learners = Learners.in(gradesFolder);
        Map<String, Submitted> uploads = new TreeMap<>();
        Map<String, String> texts = new HashMap<>();
        for (AttemptResult result : latest) {
            Submitted upload =
                    uploads.computeIfAbsent(result.learner(), key -> Submitted.empty(key, learners.identity(key)));
            for (StoredHandIn each : history.apply(result)) {
                if (!each.isCopy() && addText(result, each.submitted(), texts)) {
                    upload.versions().add(new Version(each.exercise(), each.submitted(), each.arrival()));
                }
            }
            if (addText(result, result.submitted(), texts)) {
                upload.texts().put(result.exercise(), result.submitted());
            } else {
                String reason = result.trouble().orElse(AttemptResult.NOT_GRADED_YET);
                upload.problems()
                        .put(result.exercise(), new Problem(reason, result.blame(), !result.nothingHandedIn()));
            }
        }
        return new Imports.ReadSubmissions(
                Import.Kind.EARLIER_RELEASE, List.of(), List.copyOf(uploads.values()), texts, List.of());
    }

    /** Copies the submitted text with this hash from its receipt into {@code texts}. Returns false if there is no such receipt. */
    private boolean addText(AttemptResult answer, String sha256, Map<String, String> texts) throws IOException {
        Optional<AttemptResult> judged = store.judged(answer.learner(), answer.exercise(), sha256);
        if (judged.isPresent()) {
            texts.put(sha256, store.submission(judged.get()).orElse(""));
        }
        return judged.isPresent();
    }
}
