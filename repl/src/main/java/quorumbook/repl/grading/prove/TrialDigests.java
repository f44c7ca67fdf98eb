package quorumbook.repl.grading.prove;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Lab;
import quorumbook.repl.course.CourseFolder;

/** The digest of each exercise's trial code. Each package is analysed once. */
public final class TrialDigests {
    private final Path sourceRoot;
    private final Optional<CourseFolder> course;

    // Guarded by this.
    private final Map<String, TrialCode> packages = new HashMap<>();

    /** @param sourceRoot the folder below which the labs' packages are */
    public TrialDigests(Path sourceRoot) {
        this(sourceRoot, Optional.empty());
    }

    TrialDigests(Path sourceRoot, Optional<CourseFolder> course) {
        this.course = course;
        this.sourceRoot = sourceRoot;
    }

    /** @throws ProofException if the lab's source is not there */
    public synchronized String of(Lab lab) {
        if (course.isPresent() && course.get().labs().contains(lab)) {
            return packages.computeIfAbsent("the course", all -> analyse(course.get()))
                    .digest(lab.getClass().getCanonicalName());
        }
        return packages.computeIfAbsent(lab.getClass().getPackageName(), this::analyse)
                .digest(lab.getClass().getCanonicalName());
    }

    private static TrialCode analyse(CourseFolder course) {
        try {
            return TrialCode.of(course.sources());
        } catch (IOException e) {
            throw new ProofException("Cannot read the Java of %s (%s).".formatted(course.root(), e), e);
        }
    }

    private TrialCode analyse(String packageName) {
        Path folder = sourceRoot.resolve(packageName.replace('.', '/'));
        try (Stream<Path> files = Files.list(folder)) {
            return TrialCode.of(
                    files.filter(file -> file.toString().endsWith(".java")).toList());
        } catch (IOException e) {
            throw new ProofException(
                    "Recordings need the exercise's source, and %s cannot be read. Use a checkout of the project."
                            .formatted(folder),
                    e);
        }
    }
}
