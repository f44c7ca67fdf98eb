package quorumbook.repl.grading.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import quorumbook.labs.io.AtomicFiles;

/**
 * The zip for Moodle's "Upload multiple feedback files in a zip" ({@code mod/assign/feedback/file/importziplib.php}). Moodle splits a file's name at
 * its underscores: the second part is the participant's number, the next two name a plugin, and the rest is the name that the student sees.
 */
public final class MoodleFeedback {
    public static final String FILE = "moodle-feedback.zip";

    private MoodleFeedback() {}

    /**
     * Empty if no participant's number is known, from a download or a grading worksheet.
     *
     * @param isUnchanged whether that page can be taken from the present zip
     */
    public static Optional<Path> write(
            Path out,
            ClassGrades grades,
            List<String> exercises,
            Function<Entry, String> page,
            Predicate<Entry> isUnchanged)
            throws IOException {
        Set<String> participants = new HashSet<>();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        boolean reuses =
                Files.exists(out.resolve(FILE)) && grades.entries().stream().anyMatch(isUnchanged);
        try (ZipFile old = reuses ? new ZipFile(out.resolve(FILE).toFile()) : null;
                ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Entry entry : grades.entries()) {
                String participant = entry.participant();
                boolean isGraded = entry.of(exercises)
                        .anyMatch(each -> !entry.absent().contains(each.result().exercise()));
                if (isGraded && !participant.isEmpty() && participants.add(participant)) {
                    String name = entry.name()
                            .replaceAll("[^\\p{L}\\p{M}\\p{N}]+", " ")
                            .strip();
                    String file = name + "_" + participant + "_assignsubmission_file_feedback.html";
                    zip.putNextEntry(new ZipEntry(file));
                    if (old != null && isUnchanged.test(entry) && old.getEntry(file) != null) {
                        old.getInputStream(old.getEntry(file)).transferTo(zip);
                    } else {
                        zip.write(page.apply(entry).getBytes(UTF_8));
                    }
                }
            }
        }
        if (participants.isEmpty()) {
            Files.deleteIfExists(out.resolve(FILE));
            return Optional.empty();
        }
        return Optional.of(AtomicFiles.write(out.resolve(FILE), bytes.toByteArray()));
    }
}
