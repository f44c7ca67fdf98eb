package quorumbook.repl.page;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import quorumbook.repl.i18n.Translator;

/** Takes what there is to show. Safe from any thread. */
public interface Screen {
    /** Shows a page; a long one is paged where there is someone to turn it. */
    void show(Page page);

    /** Shows text of a running program as it comes, unbuffered; control characters are made harmless. */
    void stream(Stream stream, String text);

    /** Shows something that happened by itself (a watch fired, a server died), above the line that is being typed. */
    void happened(Page page);

    /**
     * Shows what {@code pages} gives, again and again, until a key is pressed or the thread is interrupted; where nothing can
     * be written over, what is new is added below. A screen at which nobody sits shows it once.
     */
    default void follow(Callable<Page> pages) throws Exception {
        show(pages.call());
    }

    /** The phase that long work is in, in words; shown until the next phase or {@link #idle()}. */
    void busy(String phase);

    /** The long work is over. */
    void idle();

    /** Asks for one line for the running program, with that prompt; empty at the end of input or on Ctrl-C. */
    Optional<String> ask(String prompt);

    /** Like {@link #ask}, for a question that "y" or "n" answers. */
    default Optional<String> askYesOrNo(String prompt) {
        return ask(prompt);
    }

    /** Asks whether to go on after a warning. Only "y" and "yes" confirm. */
    default boolean askToContinue() {
        return askYesOrNo(Translator.current().text("Continue? [y/N] "))
                .orElse("")
                .strip()
                .matches("(?i)y|yes");
    }

    /** Whether the running input came from the live page, so that nobody may be looking at the terminal. */
    default boolean isInPage() {
        return false;
    }

    /** For a command that waits: whether Enter was pressed since the last call. Discards the other keys. */
    default boolean takeEnter() {
        return false;
    }

    /** Whether somebody sits at it, who can press Ctrl-C. */
    default boolean isAttended() {
        return false;
    }

    /**
     * Opens the file in an editor, which saves to that very file.
     *
     * @param file must exist
     * @param line where the cursor starts; the first line is 1
     * @param notes what the built-in editor shows below the text
     * @throws java.io.UncheckedIOException if the built-in editor cannot read the file as text
     */
    default EditResult edit(Path file, int line, List<LineNote> notes) {
        return EditResult.NO_EDITOR;
    }

    /** An error or a warning about a line of the edited file. */
    record LineNote(int line, String text) {}

    /** What became of {@link #edit}. */
    enum EditResult {
        /** The editor has ended, and wrote the file. */
        SAVED,
        /** The editor has ended without writing the file. */
        NOT_SAVED,
        /** The command returned at once, as {@code code} does, and its window may save the file later. */
        STILL_OPEN,
        /** Nobody is at a terminal that can show an editor. */
        NO_EDITOR
    }

    /** Whose words are streamed. */
    enum Stream {
        OUT,
        ERR
    }
}
