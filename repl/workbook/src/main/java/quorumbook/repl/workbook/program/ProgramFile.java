package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.file.LessonFiles;
import quorumbook.repl.file.SavedText;

/**
 * The file that holds the learner's program for one exercise. Editors and other workbooks may change it at any time, so it is read
 * for each use, and a save names the version that it replaces. Thread-safe.
 */
public final class ProgramFile implements EditedFile {
    public static final int MAX_BYTES = SavedText.MAX_SUBMISSION_BYTES;

    private final LessonFiles files;
    private final LessonId lesson;
    private final Origin origin;

    /** The text that could not be written, paired with the version of the file that this text should have replaced. */
    private @Nullable Saved unwrittenText;

    /**
     * A text of the file.
     *
     * @param version a hash of the text
     */
    public record Saved(String text, String version) {
        static Saved of(String text) {
            String withLineFeeds = text.replace("\r\n", "\n").replace('\r', '\n');
            return new Saved(withLineFeeds, DigestUtils.sha256Hex(withLineFeeds));
        }
    }

    /** Supplies the text of a new file. */
    interface Origin {
        /** The exercise's starter code or, in a project with several stages, the program of the previous stage. */
        String initialText() throws IOException;
    }

    ProgramFile(LessonFiles files, LessonId lesson, Origin origin) {
        this.files = files;
        this.lesson = lesson;
        this.origin = origin;
    }

    @Override
    public Path path() {
        return files.file(lesson);
    }

    /** The hidden file that stores the program's initial text. While the program equals that text, the learner has not changed it. */
    private Path initialTextFile() {
        return path().resolveSibling("." + name() + ".start");
    }

    /** Reads the program without creating a missing file, because some editors remove a file for a moment while they save it. */
    @Override
    public synchronized Saved read() throws IOException {
        Saved stored = stored();
        return unwrittenText != null && unwrittenText.version().equals(stored.version())
                ? Saved.of(unwrittenText.text())
                : stored;
    }

    private Saved stored() throws IOException {
        return Saved.of(Files.exists(path()) ? SavedText.read(path(), MAX_BYTES) : origin.initialText());
    }

    /** Whether the file exists, or has existed and was deleted to start again. */
    boolean wasCreated() {
        return Files.exists(path()) || Files.exists(initialTextFile());
    }

    /** Creates the file with that text, unless another workbook has given it one. A text that cannot be written is kept in memory. */
    synchronized void createWith(String text) throws IOException {
        Saved initial = Saved.of(origin.initialText());
        try {
            save(text, initial.version());
        } catch (IOException e) {
            LoggerFactory.getLogger(ProgramFile.class).warn("A program was not stored.", e);
            keepInMemory(text, initial.text());
        }
    }

    /** Whether the text is still the initial one that Quorumbook wrote. */
    synchronized boolean isUntouched() throws IOException {
        // A shortcut: /submit calls this for every exercise, and building a starter with its task is slow.
        if (unwrittenText == null && !Files.exists(path())) {
            return true;
        }
        boolean isOnDisk = Files.exists(path()) && Files.exists(initialTextFile());
        return read().equals(Saved.of(isOnDisk ? SavedText.read(initialTextFile()) : origin.initialText()));
    }

    boolean isInitialText(String text) throws IOException {
        return text.equals(origin.initialText());
    }

    /** Returns the text that a new file would have now, and stores it as the initial text that {@link #isUntouched} compares with. */
    synchronized String renewInitialText() throws IOException {
        create();
        String start = origin.initialText();
        AtomicFiles.write(initialTextFile(), start);
        return start;
    }

    /** The next stage's initial text. An unchanged file's text is built again, because the previous stage may have changed. */
    synchronized String forNextStage() throws IOException {
        return isUntouched() ? origin.initialText() : read().text();
    }

    /** Creates the file for an editor. An untouched file is regenerated if the language, the lesson or the previous stage has changed. */
    public synchronized void create() throws IOException {
        Saved before = read();
        boolean isUntouched = isUntouched();
        String text = isUntouched ? origin.initialText() : before.text();
        boolean isOutdated = unwrittenText != null
                || !Files.exists(path())
                || !Saved.of(text).equals(before);
        if (isOutdated && save(text, before.version()).isPresent() && isUntouched) {
            AtomicFiles.write(initialTextFile(), text);
        }
    }

    @Override
    public synchronized Optional<Saved> save(String text, String baseVersion) throws IOException {
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IOException(Texts.of("a program may have at most {0} KiB", MAX_BYTES / 1024));
        }
        // Read before taking the folder's lock, because the origin reads other files, which must not happen under that
        // lock.
        Saved stored = stored();
        if (!read().version().equals(baseVersion)) {
            return Optional.empty();
        }
        AtomicBoolean isWritten = new AtomicBoolean();
        files.runLocked(() -> isWritten.set(replace(stored, text)));
        if (!Files.exists(initialTextFile())) {
            AtomicFiles.write(initialTextFile(), origin.initialText());
        }
        return Optional.of(Saved.of(text)).filter(any -> isWritten.get());
    }

    private boolean replace(Saved expected, String text) throws IOException {
        boolean exists = Files.exists(path());
        if (exists && !Saved.of(SavedText.read(path(), MAX_BYTES)).equals(expected)) {
            return false;
        }
        if (unwrittenText != null) {
            // Back up the text that this write would lose: the file's text, or the unwritten text if another editor has
            // saved the file meanwhile.
            files.keepCopy(
                    lesson,
                    unwrittenText.version().equals(expected.version()) ? expected.text() : unwrittenText.text());
        }
        PlainFile.write(path(), text);
        unwrittenText = null;
        return true;
    }

    /** Remembers a text that could not be saved. {@link #read} returns that text, and the next save or {@link #create} writes it. */
    synchronized void keepInMemory(String text, String replaced) {
        boolean replacesUnwrittenText =
                unwrittenText != null && unwrittenText.text().equals(replaced);
        unwrittenText = new Saved(
                text, (replacesUnwrittenText ? Objects.requireNonNull(unwrittenText) : Saved.of(replaced)).version());
    }

    /** Writes the text that is only in memory, if there is one. */
    synchronized void flush() throws IOException {
        if (unwrittenText != null) {
            create();
        }
    }

    @Override
    public Path keepCopy(String text) throws IOException {
        return files.lockAndKeepCopy(lesson, text);
    }

    /** Resolves the bare name of this file or of a numbered backup copy. A file of that name in the current folder has priority. */
    public Path resolve(Path typed) {
        boolean isOwnName = typed.toString().equals(name()) || isNameOfCopy(typed.toString());
        return isOwnName && !Files.exists(typed) ? path().resolveSibling(typed) : typed;
    }

    public boolean isCopy(Path other) throws IOException {
        Path beside = path().resolveSibling(String.valueOf(other.getFileName()));
        return isNameOfCopy(String.valueOf(other.getFileName()))
                && Files.exists(beside)
                && Files.isSameFile(beside, other);
    }

    private boolean isNameOfCopy(String name) {
        return name.matches(lesson.name() + "\\.\\d+\\.jsh");
    }
}
