package quorumbook.repl.grading.gradebook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.io.AtomicFiles;

/**
 * The zip for Moodle's "Upload multiple feedback files in a zip" ({@code mod/assign/feedback/file/importziplib.php}). Moodle splits a file's name at
 * its underscores: the second part is the number of a participant or a group, the next two name a plugin, and the rest is the name that the
 * student sees.
 */
public final class MoodleFeedback {
    public static final String FILE = "moodle-feedback.zip";

    /**
     * @param version changes with the page's content. It is stored as the zip entry's comment, so an unchanged page is not rendered again.
     */
    public record Page(String name, String number, String version, Supplier<String> html) {
        String file() {
            return name.replaceAll("[^\\p{L}\\p{M}\\p{N}]+", " ").strip() + "_" + number
                    + "_assignsubmission_file_feedback.html";
        }
    }

    private MoodleFeedback() {}

    public static Path write(Path file, List<Page> pages) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile previousZip = open(file);
                ZipOutputStream zip = new ZipOutputStream(bytes)) {
            if (previousZip != null
                    && previousZip.size() == pages.size()
                    && pages.stream().allMatch(each -> has(previousZip, each))) {
                return file;
            }
            for (Page page : pages) {
                ZipEntry entry = new ZipEntry(page.file());
                entry.setComment(page.version());
                zip.putNextEntry(entry);
                if (previousZip != null && has(previousZip, page)) {
                    previousZip
                            .getInputStream(previousZip.getEntry(page.file()))
                            .transferTo(zip);
                } else {
                    zip.write(page.html().get().getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return AtomicFiles.write(file, bytes.toByteArray());
    }

    private static @Nullable ZipFile open(Path file) {
        try {
            return new ZipFile(file.toFile());
        } catch (IOException missingOrDamaged) {
            return null;
        }
    }

    private static boolean has(ZipFile zip, Page page) {
        ZipEntry entry = zip.getEntry(page.file());
        return entry != null && page.version().equals(entry.getComment());
    }
}
