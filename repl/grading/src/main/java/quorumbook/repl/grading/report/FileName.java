package quorumbook.repl.grading.report;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/** Derives a file name from an untrusted name. The result is valid on every file system, and different names give different results. */
public final class FileName {
    private static final Pattern SAFE = Pattern.compile("[a-z0-9](?:[a-z0-9-]{0,48}[a-z0-9])?");
    private static final Pattern RESERVED_NAME = Pattern.compile("con|prn|aux|nul|com\\d|lpt\\d|index");
    private static final int MAX_STEM_LENGTH = 40;
    private static final int HASH_DIGITS = 16;

    private FileName() {}

    /** The name itself if it is safe; otherwise its safe characters, followed by some digits of its hash. */
    static String of(String name) {
        // Two hyphens precede the hash, so a name with two hyphens could imitate the file name of another learner.
        boolean isSafe =
                SAFE.matcher(name).matches() && !RESERVED_NAME.matcher(name).matches() && !name.contains("--");
        if (isSafe) {
            return name;
        }
        String safePart =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        String stem = safePart.isEmpty() ? "x" : safePart.substring(0, Math.min(MAX_STEM_LENGTH, safePart.length()));
        return stem.replaceAll("-$", "") + "--" + DigestUtils.sha256Hex(name).substring(0, HASH_DIGITS);
    }

    /** Maps each learner's key to a file name: the key if it is safe, else the name in any alphabet. A hash resolves collisions. */
    public static Map<String, String> readable(Collection<String> keys, UnaryOperator<String> names) {
        Map<String, String> files = new HashMap<>();
        keys.stream()
                .collect(Collectors.groupingBy(key -> of(key).equals(key) ? key : stem(key, names.apply(key))))
                .forEach((stem, keysWithStem) -> keysWithStem.forEach(key -> files.put(
                        key,
                        keysWithStem.size() == 1 || of(key).equals(stem)
                                ? stem
                                : stem + "--" + DigestUtils.sha256Hex(key).substring(0, HASH_DIGITS))));
        return files;
    }

    private static String stem(String key, String name) {
        String stem = Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "-")
                .replaceAll("^-|-$", "");
        try {
            return stem.isEmpty()
                            || stem.length() > MAX_STEM_LENGTH
                            || RESERVED_NAME.matcher(stem).matches()
                    ? of(key)
                    : Path.of(stem).toString();
        } catch (InvalidPathException e) {
            // In the POSIX locale, Java can only name ASCII files.
            return of(key);
        }
    }
}
