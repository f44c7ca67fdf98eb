package quorumbook.repl.page;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Passes everything on to another screen, except while it is muted. Then it is unattended, so no tool waits for a Ctrl-C. */
public final class MutedScreen implements Screen {
    private final Screen screen;
    private volatile boolean muted;
    private volatile Optional<Listener> listener = Optional.empty();

    /** Gets a copy of what is shown, on the thread that shows it. */
    public interface Listener {
        void shown(Page page);

        void streamed(String text);

        /** @param phase empty when the work is over */
        void busy(String phase);
    }

    public MutedScreen(Screen screen) {
        this.screen = screen;
    }

    public void setListener(Optional<Listener> listener) {
        this.listener = listener;
    }

    /** Shows nothing but that phase until {@link #unmute}. */
    public void mute(String phase) {
        muted = true;
        screen.busy(phase);
    }

    public void unmute() {
        muted = false;
    }

    private void unlessMuted(Runnable showing, Consumer<Listener> copy) {
        if (!muted) {
            listener.ifPresent(copy);
            showing.run();
        }
    }

    @Override
    public void show(Page page) {
        unlessMuted(() -> screen.show(page), copy -> copy.shown(page));
    }

    @Override
    public void stream(Stream stream, String text) {
        unlessMuted(() -> screen.stream(stream, text), copy -> copy.streamed(text));
    }

    @Override
    public void happened(Page page) {
        unlessMuted(() -> screen.happened(page), copy -> copy.shown(page));
    }

    @Override
    public void follow(Callable<Page> pages) throws Exception {
        screen.follow(pages);
    }

    @Override
    public void busy(String phase) {
        unlessMuted(() -> screen.busy(phase), copy -> copy.busy(phase));
    }

    @Override
    public void idle() {
        unlessMuted(screen::idle, copy -> copy.busy(""));
    }

    @Override
    public Optional<String> ask(String prompt) {
        return screen.ask(prompt);
    }

    @Override
    public boolean takeEnter() {
        return screen.takeEnter();
    }

    @Override
    public boolean isAttended() {
        return !muted && screen.isAttended();
    }

    @Override
    public EditResult edit(Path file, int line, List<LineNote> notes) {
        return screen.edit(file, line, notes);
    }
}
