package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.store.Store;

/**
 * Keeps the files of the grades folder in step with the marks. That takes seconds, so a change does not wait for it. The exports and the
 * pages are renewed separately, so that a download does not wait for the pages of a large class.
 */
final class MarkingOutputs {
    private static final GradeListener.Step SILENT = (done, all) -> {};

    private final Marking marking;
    private final GradeOutputs outputs;
    private final List<Intake> intakes;
    private final Remarks ofTheRun;
    private final Renewal exports = new Renewal(this::writeExports);
    private final Renewal pages = new Renewal(this::writePages);
    private volatile ClassScores scores;
    private volatile List<String> notes;

    // Guarded by this. Empty at first, because the overrides may have been edited during the judging.
    private String scoredVersion = "";

    // Guarded by exports.
    private Exported exported;

    /** @param files by the name of their format */
    private record Exported(ClassScores scores, Map<String, Path> files, Set<String> notes) {}

    private interface WriteAction {
        void write(Marking.State state) throws IOException;
    }

    /** Files that are written again whenever the marks have changed. */
    private final class Renewal {
        private final WriteAction action;
        private String writtenVersion = "";
        private volatile Optional<String> failure = Optional.empty();

        Renewal(WriteAction action) {
            this.action = action;
        }

        synchronized void renew() {
            try {
                Marking.State state = marking.current();
                if (!state.version().equals(writtenVersion)) {
                    // A failure leaves files of both versions.
                    invalidate();
                    action.write(state);
                    writtenVersion = state.version();
                }
                failure = Optional.empty();
            } catch (IOException | RuntimeException e) {
                boolean isExpected = e instanceof IOException || e instanceof IllegalArgumentException;
                if (!isExpected && failure.isEmpty()) {
                    Unexpected.log("The grades folder could not be renewed.", e);
                }
                failure = Optional.of(outdatedBy(e));
            }
        }

        synchronized void invalidate() {
            writtenVersion = "";
        }

        synchronized void requirePresent() {
            renew();
            if (failure.isPresent()) {
                throw new IllegalArgumentException(failure.get());
            }
        }
    }

    MarkingOutputs(Marking marking, GradeOutputs outputs, List<Intake> intakes, GradeRun.Finished finished) {
        this.marking = marking;
        this.outputs = outputs;
        this.intakes = intakes;
        scores = finished.scores();
        exported = new Exported(scores, Map.of(), Set.of());
        notes = finished.written().notes();
        List<String> lines = new ArrayList<>(finished.remarks().lines());
        lines.removeAll(scores.findings());
        lines.removeAll(marking.lastValid().remarks());
        ofTheRun = new Remarks(finished.remarks().file(), lines);
    }

    /** Returns once the files have the present marks, or else {@link #failure} says why they do not. */
    void renew() {
        exports.renew();
        pages.renew();
    }

    /**
     * Writes the pages again if the marks have changed, or if the teacher has moved this page away.
     *
     * @throws IllegalArgumentException if the pages cannot be given the present marks
     */
    void requirePresentPage(Path page) {
        if (!Files.exists(page)) {
            pages.invalidate();
        }
        pages.requirePresent();
    }

    private void writeExports(Marking.State state) throws IOException {
        ClassScores present = scoresOf(state);
        Set<String> ofExports = new LinkedHashSet<>();
        exported = new Exported(present, outputs.exports(present).writeAll(ofExports::add, SILENT), ofExports);
        notes = outputs.notes(present, List.copyOf(ofExports));
    }

    private void writePages(Marking.State state) throws IOException {
        ClassScores present = scoresOf(state);
        Store store = outputs.attempts().store();
        Remarks remarks = ofTheRun.and(state.remarks(), store);
        outputs.writeReports(present, remarks.lines(), SILENT);
        remarks.and(present.findings(), store);
    }

    private synchronized ClassScores scoresOf(Marking.State state) throws IOException {
        if (!state.version().equals(scoredVersion)) {
            scores = score(state.group());
            scoredVersion = state.version();
        }
        return scores;
    }

    String outdatedBy(Exception cause) {
        return Message.of(
                "The pages and gradebooks in {0} are outdated until this is solved: {1}",
                outputs.request().out(), String.valueOf(cause.getMessage()));
    }

    ClassScores score(GradeClass group) throws IOException {
        Store store = outputs.attempts().store();
        return ClassScores.of(store.latest(), group, intakes, store, SILENT);
    }

    /** The gradebooks that can be written for this class. */
    List<String> downloads() {
        return Stream.of("canvas", "moodle", "xlsx", "csv")
                .filter(outputs.exports(scores)::canWrite)
                .toList();
    }

    /** @throws IllegalArgumentException if the file cannot be given the present marks */
    Path export(String format) throws IOException {
        synchronized (exports) {
            exports.requirePresent();
            Path written = exported.files().get(format);
            // The teacher may have moved or deleted the file since it was written.
            if (written == null || !Files.exists(fileToDownload(written))) {
                written = outputs.exports(exported.scores()).write(format, exported.notes()::add);
                exported.files().put(format, written);
                notes = outputs.notes(exported.scores(), List.copyOf(exported.notes()));
            }
            return fileToDownload(written);
        }
    }

    private static Path fileToDownload(Path fileOrFolder) {
        return Files.isDirectory(fileOrFolder) ? fileOrFolder.resolve("gradebook.csv") : fileOrFolder;
    }

    ClassInfo info() {
        return outputs.info(
                scores,
                Stream.concat(ofTheRun.lines().stream(), marking.lastValid().remarks().stream())
                        .toList());
    }

    ClassScores scores() {
        return scores;
    }

    List<String> notes() {
        return notes;
    }

    Optional<String> failure() {
        return exports.failure.or(() -> pages.failure);
    }
}
