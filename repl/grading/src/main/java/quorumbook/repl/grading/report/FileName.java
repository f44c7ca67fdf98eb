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
import quorumbook.repl.file.Sha256;

/** The name of a file, made of a name that anybody may have chosen: any system can have it, and no two names share it. */
public final class FileName {
    private static final Pattern TAME = Pattern.compile("[a-z0-9](?:[a-z0-9-]{0,48}[a-z0-9])?");
    private static final Pattern DEVICE = Pattern.compile("con|prn|aux|nul|com\\d|lpt\\d|index");
    private static final int LONGEST = 40;
    private static final int DIGITS = 16;

    private FileName() {}

    /** The name itself if it is tame; else what is tame of it, and some digits of its hash. */
    static String of(String name) {
        // The hash begins after two hyphens; a name that has them could pretend to be another's.
        boolean isTame = TAME.matcher(name).matches() && !DEVICE.matcher(name).matches() && !name.contains("--");
        if (isTame) {
            return name;
        }
        String tame =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        String stem = tame.isEmpty() ? "x" : tame.substring(0, Math.min(LONGEST, tame.length()));
        return stem.replaceAll("-$", "") + "--" + Sha256.of(name).substring(0, DIGITS);
    }

    /** For each key: itself if it is tame, else the learner's name in any script. Names that would collide get digits of the key's hash. */
    public static Map<String, String> readable(Collection<String> keys, UnaryOperator<String> names) {
        Map<String, String> files = new HashMap<>();
        keys.stream()
                .collect(Collectors.groupingBy(key -> of(key).equals(key) ? key : stem(key, names.apply(key))))
                .forEach((stem, sharing) -> sharing.forEach(key -> files.put(
                        key,
                        sharing.size() == 1 || of(key).equals(stem)
                                ? stem
                                : stem + "--" + Sha256.of(key).substring(0, DIGITS))));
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
                            || stem.length() > LONGEST
                            || DEVICE.matcher(stem).matches()
                    ? of(key)
                    : Path.of(stem).toString();
        } catch (InvalidPathException e) {
            // In the POSIX locale, Java can only name ASCII files.
            return of(key);
        }
    }
}
