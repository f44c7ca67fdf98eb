package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.UnixStat;
import quorumbook.labs.kit.Message;

/** Recognises archives by their file names, and opens them. */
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

    /** @throws Refusal if the archive is of an unsupported kind, damaged or too large */
    static ArchiveTree open(Item archive) throws IOException {
        String name = archive.name();
        if (isZip(name)) {
            return Zip.open(archive.bytes(Zip.MAX_BYTES)).tree();
        }
        if (isTar(name) || isSevenZip(name)) {
            return SolidArchive.open(name, archive.bytes(Zip.MAX_BYTES));
        }
        throw new Refusal(
                Message.of("Only zip, 7z and tar.gz are opened. Unpack {0}, and grade again.", Names.printable(name)));
    }

    static String withoutExtension(String name) {
        return EXTENSION.matcher(name).replaceFirst("");
    }

    /** The kind of an entry with that Unix mode. Packers on other systems store none. */
    static Item.Kind kindOfMode(int mode) {
        return switch (mode & UnixStat.FILE_TYPE_FLAG) {
            case 0, UnixStat.FILE_FLAG -> Item.Kind.FILE;
            case UnixStat.DIR_FLAG -> Item.Kind.FOLDER;
            case UnixStat.LINK_FLAG -> Item.Kind.LINK;
            default -> Item.Kind.OTHER;
        };
    }

    static boolean beginsAsZip(byte[] bytes) {
        return bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K';
    }
}
