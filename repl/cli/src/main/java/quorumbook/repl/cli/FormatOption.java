package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.repl.batch.Exports;
import quorumbook.repl.batch.GradeRequest;
import quorumbook.repl.batch.GradeRun;
import quorumbook.repl.batch.JplagFolders;
import quorumbook.repl.grading.format.Formats;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;

/** {@code --format}, and {@code --roster}, which some formats need. */
final class FormatOption {
    @Option(
            names = "--format",
            split = ",",
            paramLabel = "NAME",
            description = "Write these as well, into --out: ${COMPLETION-CANDIDATES}.",
            completionCandidates = Names.class)
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "The students: a course site's gradebook export as CSV or xlsx, or a list of names.")
    private Optional<Path> roster = Optional.empty();

    /** Refuses before anything is judged, so that nobody waits for a file that cannot be written. */
    static void requireIds(GradeRun run) {
        List<Identity> learners = run.intakes().stream().map(Intake::identity).toList();
        for (GradebookFormat format : run.request().formats().gradebooks()) {
            Optional<String> refusal = format.refusal(run.request().roster(), learners);
            if (refusal.isPresent()) {
                throw new GradeRequest.InvalidException(refusal.get());
            }
        }
    }

    GradeRequest.Formats chosen(CommandSpec spec) {
        List<String> known = new Names();
        for (String name : names) {
            if (!known.contains(name)) {
                throw Usage.wrong(
                        spec,
                        "There is no format '" + name + "'; there are " + String.join(", ", known)
                                + ". Pages for a browser are always written.");
            }
        }
        return new GradeRequest.Formats(
                names.stream().flatMap(name -> Formats.named(name).stream()).toList(),
                GradebookFormat.all().stream()
                        .filter(format -> names.contains(format.name()))
                        .toList(),
                names.contains(JplagFolders.NAME));
    }

    Optional<Path> rosterFile() {
        return roster;
    }

    /** For completion. */
    static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Names() {
            super(Exports.names());
        }
    }
}
