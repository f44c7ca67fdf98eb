package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.format.Formats;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Roster;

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

    /** The formats that were asked for. */
    record Chosen(List<Format> results, List<GradebookFormat> gradebooks) {
        /** Refuses before anything is judged, so that nobody waits for a file that cannot be written. */
        void requireIds(Optional<Roster> roster, Collection<Identity> learners, CommandSpec spec) {
            for (GradebookFormat format : gradebooks) {
                Optional<String> refusal = format.refusal(roster, learners);
                if (refusal.isPresent()) {
                    throw Usage.wrong(spec, refusal.get());
                }
            }
        }
    }

    Chosen chosen(CommandSpec spec) {
        List<String> known = new Names();
        for (String name : names) {
            if (!known.contains(name)) {
                throw Usage.wrong(
                        spec,
                        "There is no format '" + name + "'; there are " + String.join(", ", known)
                                + ". Pages for a browser are always written.");
            }
        }
        return new Chosen(
                names.stream().flatMap(name -> Formats.named(name).stream()).toList(),
                GradebookFormat.all().stream()
                        .filter(format -> names.contains(format.name()))
                        .toList());
    }

    Optional<Roster> roster(CommandSpec spec) {
        return Usage.checked(spec, () -> roster.map(Roster::read));
    }

    /** For completion. */
    static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Names() {
            super(Formats.names());
            GradebookFormat.all().forEach(format -> add(format.name()));
        }
    }
}
