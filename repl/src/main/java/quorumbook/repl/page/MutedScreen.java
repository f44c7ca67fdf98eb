package quorumbook.repl.page;

import java.util.Optional;
import java.util.concurrent.Callable;

/** Passes everything on to another screen, except while it is muted. Then it is unattended, so no tool waits for a Ctrl-C. */
public final class MutedScreen implements Screen {
    private final Screen screen;
    private volatile boolean muted;

    public MutedScreen(Screen screen) {
        this.screen = screen;
    }

    /** Shows nothing but that phase until {@link #unmute}. */
    public void mute(String phase) {
        muted = true;
        screen.busy(phase);
    }

    public void unmute() {
        muted = false;
    }

    private void unlessMuted(Runnable showing) {
        if (!muted) {
            showing.run();
        }
    }

    @Override
    public void show(Page page) {
        unlessMuted(() -> screen.show(page));
    }

    @Override
    public void stream(Stream stream, String text) {
        unlessMuted(() -> screen.stream(stream, text));
    }

    @Override
    public void happened(Page page) {
        unlessMuted(() -> screen.happened(page));
    }

    @Override
    public void follow(Callable<Page> pages) throws Exception {
        screen.follow(pages);
    }

    @Override
    public void busy(String phase) {
        unlessMuted(() -> screen.busy(phase));
    }

    @Override
    public void idle() {
        unlessMuted(screen::idle);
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
    public Optional<String> edit(String name, String text) {
        return screen.edit(name, text);
    }
}
