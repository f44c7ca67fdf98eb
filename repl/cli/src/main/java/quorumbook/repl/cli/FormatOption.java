package quorumbook.repl.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.batch.Exports;
import quorumbook.repl.grading.batch.GradeRequest;
import quorumbook.repl.grading.batch.JplagFolders;
import quorumbook.repl.grading.format.Formats;
import quorumbook.repl.grading.gradebook.GradebookFormat;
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

    /**
     * Returns the files that are Moodle grading worksheets, among these paths and the roster.
     *
     * @throws IllegalArgumentException if {@code paths} has a CSV or xlsx file that is not such a worksheet
     */
    List<Path> worksheets(List<Path> paths) {
        List<Path> tables = paths.stream()
                .filter(each -> Files.isRegularFile(each) && each.toString().matches("(?is).*\\.(csv|xlsx)"))
                .toList();
        for (Path each : tables) {
            if (!Roster.read(each).isMoodleWorksheet()) {
                throw new IllegalArgumentException(Message.of(
                        "{0} is not Moodle's grading worksheet, whose rows begin with a participant's number. If it lists the students, give it with --roster.",
                        each));
            }
        }
        return Stream.concat(
                        tables.stream(), roster.filter(each -> Roster.read(each).isMoodleWorksheet()).stream())
                .distinct()
                .toList();
    }

    GradeRequest.Formats chosenFormats(CommandSpec spec) {
        List<String> knownFormats = new Names();
        for (String name : names) {
            refuseRetired(name, spec);
            if (!knownFormats.contains(name)) {
                throw Usage.wrong(
                        spec,
                        "There is no format '" + name + "'; there are " + String.join(", ", knownFormats)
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

    /** Names the successor to a teacher who asks for GitHub Classroom, as a format or as an autograder. */
    static void refuseRetired(String name, CommandSpec spec) {
        if (name.equals("github-classroom")) {
            throw Usage.wrong(spec, "GitHub Classroom is retired. Use classroom50 in place of github-classroom.");
        }
    }

    Optional<Path> rosterFile() {
        return roster;
    }

    /** The candidates for shell completion. */
    static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Names() {
            super(Exports.names());
        }
    }
}
