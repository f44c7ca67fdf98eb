package quorumbook.repl.grading.imports;

import java.io.File;
import java.nio.file.Path;
import java.util.Objects;

/** Converts between absolute paths and the paths that a grades folder stores, which stay valid if the course is moved or copied. */
public record RelativePaths(Path gradesFolder) {
    public RelativePaths {
        gradesFolder = gradesFolder.toAbsolutePath().normalize();
    }

    /** The path relative to the grades folder, or the absolute path for a file on another Windows drive. */
    public String stored(String absolute) {
        Path file = Path.of(absolute);
        boolean hasSameRoot = Objects.equals(file.getRoot(), gradesFolder.getRoot());
        return (hasSameRoot ? gradesFolder.relativize(file) : file).toString().replace(File.separatorChar, '/');
    }

    public String absolute(String stored) {
        return gradesFolder.resolve(stored).normalize().toString();
    }
}
