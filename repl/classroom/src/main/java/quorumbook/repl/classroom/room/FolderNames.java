package quorumbook.repl.classroom.room;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Turns a learner's name into a folder name that is safe on every system, and that {@code grade} recognises as a learner's folder. */
final class FolderNames {
    /** Leaves room for a numeric suffix within the 72 bytes that {@code grade} allows for a learner's key. */
    private static final int MAX_BYTES = 60;

    private static final String FALLBACK = "learner";

    /** Names of Windows devices, and of folders that have a meaning for {@code grade}. */
    private static final Pattern RESERVED =
            Pattern.compile("(?i)con|prn|aux|nul|com\\p{N}|lpt\\p{N}|src|target|submission");

    private FolderNames() {}

    /** Returns a name that has only letters, digits and hyphens. */
    static String of(String name, Curriculum curriculum) {
        String folder = name.replaceAll("[^\\p{L}\\p{M}\\p{Nd}]+", "-").replaceAll("^[^\\p{L}\\p{Nd}]+", "");
        while (folder.getBytes(UTF_8).length > MAX_BYTES) {
            folder = folder.substring(0, folder.offsetByCodePoints(folder.length(), -1));
        }
        folder = folder.replaceAll("-$", "");
        if (folder.isEmpty() || !isEncodable(folder)) {
            return FALLBACK;
        }
        String asTrack = folder.toLowerCase(Locale.ROOT) + "/";
        boolean isTrack = curriculum.lessons().keySet().stream().anyMatch(id -> id.startsWith(asTrack));
        return isTrack || RESERVED.matcher(folder).matches() ? FALLBACK + "-" + folder : folder;
    }

    /** Normalises a name, so that names which macOS or Windows would treat as the same folder are equal. */
    static String caseFolded(String folder) {
        return Normalizer.normalize(folder, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
    }

    /** Whether the name is valid as a path. In the POSIX locale, Java accepts only ASCII file names. */
    private static boolean isEncodable(String folder) {
        try {
            return Path.of(folder).getNameCount() == 1;
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
