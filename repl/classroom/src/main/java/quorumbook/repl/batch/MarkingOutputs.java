package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.report.ClassInfo;
import quorumbook.repl.grading.store.Store;

/** Keeps the files of the grades folder in step with the marks. That takes seconds, so a change does not wait for it. */
final class MarkingOutputs {
    private static final GradeListener.Step SILENT = (done, all) -> {};

    private final Marking marking;
    private final GradeOutputs outputs;
    private final List<Intake> intakes;
    private final Remarks ofTheRun;
    private volatile ClassScores scores;
    private volatile List<String> notes;
    private volatile Optional<String> failure = Optional.empty();

    /** Empty at first, because the overrides may have been edited during the judging. */
    private String writtenVersion = "";

    MarkingOutputs(Marking marking, GradeOutputs outputs, List<Intake> intakes, GradeRun.Finished finished) {
        this.marking = marking;
        this.outputs = outputs;
        this.intakes = intakes;
        scores = finished.scores();
        notes = finished.written().notes();
        List<String> lines = new ArrayList<>(finished.remarks().lines());
        lines.removeAll(scores.findings());
        lines.removeAll(marking.lastValid().remarks());
        ofTheRun = new Remarks(finished.remarks().file(), lines);
    }

    /** Returns once the files have the present marks, or else says why they do not. */
    synchronized Optional<String> renew() {
        try {
            Marking.State state = marking.current();
            if (!state.version().equals(writtenVersion)) {
                // A failure leaves files of both versions.
                writtenVersion = "";
                scores = score(state.group());
                Store store = outputs.attempts().store();
                Remarks remarks = ofTheRun.and(state.remarks(), store);
                notes = outputs.write(scores, remarks.lines(), SILENT).notes();
                remarks.and(scores.findings(), store);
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
        return failure;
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

    synchronized Path export(String format) throws IOException {
        Set<String> all = new LinkedHashSet<>(notes);
        Path written = outputs.exports(scores).write(format, all::add);
        notes = List.copyOf(all);
        return Files.isDirectory(written) ? written.resolve("gradebook.csv") : written;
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
        return failure;
    }
}
