package quorumbook.repl.runtime;

import java.util.function.Consumer;
import quorumbook.labs.cluster.Progress;

/**
 * Forwards the progress of background work to the listener of a thread that later waits for the work. That listener first gets the current
 * phase, and can skip a download.
 */
final class ForwardingProgress implements Progress {
    private Progress listener = Progress.silent();
    private Consumer<Progress> latest = any -> {};

    synchronized void forwardTo(Progress waiting) {
        listener = waiting;
        latest.accept(waiting);
    }

    @Override
    public void phase(String words) {
        forward(each -> each.phase(words));
    }

    @Override
    public void skippable(String words, Runnable skip) {
        forward(each -> each.skippable(words, skip));
    }

    private synchronized void forward(Consumer<Progress> report) {
        latest = report;
        report.accept(listener);
    }
}
