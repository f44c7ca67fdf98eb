package quorumbook.repl.page;

import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** Forwards all output to another screen, and sends a copy to a listener, such as the live page in a browser. */
public final class MirroredScreen implements Screen {
    private static final int MAX_MISSED = 5;

    private final Screen screen;
    private final Deque<Page> missed = new ConcurrentLinkedDeque<>();

    private volatile Optional<Listener> listener = Optional.empty();

    /** Gets a copy of what is shown, on the thread that shows it. */
    public interface Listener {
        void shown(Page page);

        /** Receives a notice that was shown before the listener was set. */
        void missed(Page page);

        void happened(Page page);

        /** The page replaces what the running input has shown so far. */
        void replaced(Page page);

        void streamed(Stream stream, String text);

        void asking(boolean forYesOrNo);

        void answered(String prompt, String answer);

        /** Whether the running input came from the listener. If so, the listener opens files for editing, and the screen does not. */
        boolean hasSentInput();

        /** Opens the file in the listener's editor and returns at once. The editor may save the file at any later time. */
        void edit(Path file, int line);

        /** Receives the current phase of a long operation, or an empty string when the operation has finished. */
        void busy(String phase);
    }

    public MirroredScreen(Screen screen) {
        this.screen = screen;
    }

    public void setListener(Optional<Listener> listener) {
        this.listener = listener;
        listener.ifPresent(added -> missed.forEach(added::missed));
        missed.clear();
    }

    /** Stores a notice for a listener that is set shortly afterwards, such as the browser page that {@code --web} opens. */
    public void keepForListener(Page page) {
        if (listener.isEmpty()) {
            missed.add(page);
            if (missed.size() > MAX_MISSED) {
                missed.poll();
            }
        }
    }

    /** Discards the stored notices. Call it when the learner types in the terminal, and so has already seen them there. */
    public void forgetNotices() {
        missed.clear();
    }

    @Override
    public void show(Page page) {
        listener.ifPresent(copy -> copy.shown(page));
        screen.show(page);
    }

    @Override
    public void stream(Stream stream, String text) {
        listener.ifPresent(copy -> copy.streamed(stream, text));
        screen.stream(stream, text);
    }

    @Override
    public void showEvent(Page page) {
        keepForListener(page);
        listener.ifPresent(copy -> copy.happened(page));
        screen.showEvent(page);
    }

    @Override
    public void follow(Callable<Page> pages) throws Exception {
        screen.follow(() -> {
            Page page = pages.call();
            listener.ifPresent(copy -> copy.replaced(page));
            return page;
        });
    }

    @Override
    public void busy(String phase) {
        listener.ifPresent(copy -> copy.busy(phase));
        screen.busy(phase);
    }

    @Override
    public void idle() {
        listener.ifPresent(copy -> copy.busy(""));
        screen.idle();
    }

    @Override
    public Optional<String> ask(String prompt) {
        return ask(prompt, false);
    }

    private Optional<String> ask(String prompt, boolean forYesOrNo) {
        listener.ifPresent(copy -> copy.asking(forYesOrNo));
        Optional<String> answer = screen.ask(prompt);
        answer.ifPresent(line -> listener.ifPresent(copy -> copy.answered(prompt, line)));
        return answer;
    }

    @Override
    public Optional<String> askYesOrNo(String prompt) {
        return ask(prompt, true);
    }

    @Override
    public boolean isInPage() {
        return listener.filter(Listener::hasSentInput).isPresent();
    }

    @Override
    public boolean takeEnter() {
        return screen.takeEnter();
    }

    @Override
    public boolean isAttended() {
        return screen.isAttended();
    }

    @Override
    public EditResult edit(Path file, int line, List<LineNote> notes) {
        if (isInPage()) {
            listener.ifPresent(page -> page.edit(file, line));
            return EditResult.STILL_OPEN;
        }
        return screen.edit(file, line, notes);
    }
}
