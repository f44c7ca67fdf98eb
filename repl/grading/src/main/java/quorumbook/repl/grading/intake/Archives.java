package quorumbook.repl.grading.intake;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognises archives by their file names. */
final class Archives {
    private static final Pattern TAR = Pattern.compile("(?is).*\\.(tar|tar\\.gz|tgz)");
    private static final Pattern UNSUPPORTED = Pattern.compile("(?is).*\\.(rar|gz|bz2|xz|zst)");
    private static final Pattern EXTENSION =
            Pattern.compile("(?i)(?<=.)(\\.tar)?\\.(zip|tar|tgz|rar|7z|gz|bz2|xz|zst)$");

    private Archives() {}

    static boolean isZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    static boolean isSevenZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".7z");
    }

    static boolean isTar(String name) {
        return TAR.matcher(name).matches();
    }

    /** True for any kind of archive, including those that Quorumbook cannot open. */
    static boolean isArchive(String name) {
        return isZip(name)
                || isTar(name)
                || isSevenZip(name)
                || UNSUPPORTED.matcher(name).matches();
    }

    static String withoutExtension(String name) {
        return EXTENSION.matcher(name).replaceFirst("");
    }

    static boolean beginsAsZip(byte[] bytes) {
        return bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K';
    }
}
