package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.List;

/** A file or folder of a submission, on disk or in an archive. Its name, size and content are untrusted. */
interface Item {
    /** The most entries that one folder or zip may have. A submission that a person has put together never has more. */
    int MAX_ENTRIES = 10_000;

    /** The type of an item, which is known without opening it. */
    enum Kind {
        FILE("a file"),
        FOLDER("a folder"),
        LINK("a link"),
        OTHER("neither a file nor a folder");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        String description() {
            return description;
        }
    }

    String name();

    /** The item's path within the submission, sanitised for use in a message. */
    String displayPath();

    Kind kind();

    /**
     * The folder's entries. On disk they are sorted by name. In an archive, two can have the same name.
     *
     * @throws Refusal if there are too many
     * @throws IOException if the folder cannot be read
     */
    List<Item> children() throws IOException;

    /**
     * The file's bytes.
     *
     * @throws Refusal if there are more than {@code maxBytes}, or the archive is corrupt or does not allow reading the file
     * @throws IOException if the file cannot be read
     */
    byte[] bytes(int maxBytes) throws IOException;

    /** False for hidden files, and for the metadata that macOS and Windows add to folders. */
    default boolean isVisible() {
        return isVisible(name());
    }

    static boolean isVisible(String name) {
        return !name.startsWith(".")
                && !name.equals("__MACOSX")
                && !name.equalsIgnoreCase("Thumbs.db")
                && !name.equalsIgnoreCase("desktop.ini");
    }

    /** Formats a size in KiB or MiB. */
    static String formatSize(int bytes) {
        return bytes >= 1024 * 1024 ? bytes / (1024 * 1024) + " MiB" : bytes / 1024 + " KiB";
    }
}
