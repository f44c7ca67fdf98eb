package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.format.Formats;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.intake.Identity;

/** The formats of {@code --format}. Those that the grades folder already has are renewed, so that none keeps old points. */
public record Exports(GradeRequest request, ClassScores scores, StoredAttempts attempts) {

    static final String MOODLE = "moodle";

    public static List<String> names() {
        List<String> names = new ArrayList<>(Formats.names());
        GradebookFormat.all().forEach(format -> names.add(format.name()));
        names.add(JplagFolders.NAME);
        return names;
    }

    /** Those of the request, and those to renew. */
    List<String> wanted() {
        return Stream.concat(request.formats().names().stream(), existing())
                .filter(this::canWrite)
                .distinct()
                .toList();
    }

    /** A warning for each file that cannot be renewed. */
    List<String> outdated() {
        return existing()
                .filter(name -> !canWrite(name))
                .flatMap(name -> Stream.of("gradebook.csv", "gradebook.xlsx", "worksheet.csv")
                        .map(request.out().resolve(name)::resolve))
                .filter(Files::exists)
                .map(file -> Message.of(
                        scores.changes().needTheTeacher()
                                ? "{0} is outdated, so do not import it."
                                : "{0} is outdated, so do not import it. To renew it, grade again with the options that it was written with.",
                        file))
                .toList();
    }

    private Stream<String> existing() {
        return names().stream()
                .filter(name -> Leftovers.wasWritten(request.out().resolve(name)));
    }

    boolean canWrite(String name) {
        List<Identity> learners = scores.grades().entries().stream()
                .map(entry -> entry.person().identity())
                .toList();
        boolean lacksIds = gradebook(name)
                .flatMap(format -> format.refusal(request.roster(), learners))
                .isPresent();
        boolean isRequested = request.formats().names().contains(name);
        if (scores.changes().needTheTeacher()) {
            return isRequested
                    && gradebook(name).filter(GradebookFormat::isForASite).isEmpty();
        }
        boolean lacksAssignment = name.equals(MOODLE)
                && scores.group().forSites().worksheetProblem().isPresent();
        return !lacksAssignment && (isRequested || !lacksIds);
    }

    /** Returns the file, or the folder if there are several. */
    Path write(String name, Path out, Consumer<String> notes) throws IOException {
        if (name.equals(JplagFolders.NAME)) {
            return JplagFolders.write(out, scores.grades(), attempts);
        }
        Path folder = out.resolve(name);
        Optional<Format> format = Formats.named(name);
        if (format.isPresent()) {
            List<Path> files = format.get()
                    .write(folder, scores.grades().results(), scores.exercises().totals());
            Leftovers.remove(folder, files);
            return files.size() == 1 ? files.get(0) : folder;
        }
        GradebookFormat gradebook = gradebook(name).orElseThrow();
        GradebookFormat.Written written = gradebook.isForASite()
                ? gradebook.write(folder, withoutEarlyZeros(), scores.forSites())
                : gradebook.write(folder, scores.grades(), scores.exercises());
        Leftovers.remove(folder, List.of(written.file()));
        written.notes().forEach(note -> notes.accept(name + ": " + note));
        return written.file();
    }

    private ClassGrades withoutEarlyZeros() {
        return new ClassGrades(
                scores.grades().entries().stream()
                        .map(entry -> entry.withAbsent(scores.group().forSites().unfinished(entry)))
                        .toList(),
                request.roster());
    }

    private static Optional<GradebookFormat> gradebook(String name) {
        return GradebookFormat.all().stream()
                .filter(format -> format.name().equals(name))
                .findFirst();
    }
}
