package quorumbook.repl.grading.imports;

import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.text.Texts;

/**
 * One set of submissions that a {@code grade} command was given, such as a download from Canvas or Moodle, or a folder.
 *
 * @param number identifies the import when the teacher withdraws it; never reused
 * @param paths absolute, as they were at the time of the import
 * @param time when this content was first imported
 * @param content the SHA-256 that is the name of the stored files with the uploads and their texts
 * @param worksheets the Moodle grading worksheets that were imported with the submissions, the latest first
 * @param remarks messages about files that were not submissions
 */
public record Import(
        int number,
        Kind kind,
        List<String> paths,
        Instant time,
        Scope scope,
        String content,
        List<WorksheetFile> worksheets,
        List<String> remarks,
        boolean withdrawn) {
    public enum Kind {
        DOWNLOAD,
        FOLDER,
        CLASSROOM,
        /** Moodle's grading worksheet without a download. */
        WORKSHEET,
        /** Results migrated from a release that did not store imports. */
        EARLIER_RELEASE
    }

    /**
     * @param content the SHA-256 that names the stored copy
     * @param saved the file's modification time, which is usually that of the download
     */
    public record WorksheetFile(String name, String content, Instant saved) {}

    public static List<String> absolute(List<Path> paths) {
        return paths.stream()
                .map(each -> each.toAbsolutePath().normalize().toString())
                .sorted()
                .toList();
    }

    /** The name of the first imported file or folder, with the number of further paths. */
    public String name() {
        if (kind == Kind.EARLIER_RELEASE) {
            return Texts.of("the results of an earlier release");
        }
        String first = paths.get(0).replaceFirst("(?s).*[/\\\\]", "");
        return paths.size() == 1 ? first : Texts.of("{0} and {1} more", first, paths.size() - 1);
    }

    Import with(Scope newScope) {
        return new Import(number, kind, paths, time, newScope, content, worksheets, remarks, withdrawn);
    }

    Import asWithdrawn() {
        return new Import(number, kind, paths, time, scope, content, worksheets, remarks, true);
    }

    /** A copy of this import that inherits the number and worksheets of {@code earlier}, an import of the same source that it replaces. */
    Import replacing(Import earlier) {
        Map<String, WorksheetFile> all = new LinkedHashMap<>();
        worksheets.forEach(each -> all.put(each.content(), each));
        earlier.worksheets.forEach(each -> all.put(each.content(), each));
        Instant firstImportTime = content.equals(earlier.content) ? earlier.time : time;
        return new Import(
                earlier.number,
                kind,
                paths,
                firstImportTime,
                scope,
                content,
                List.copyOf(all.values()),
                remarks,
                false);
    }
}
