package quorumbook.repl.cli.terminal;

import org.jline.terminal.Size;

/** The pager's question: a temporary line that is shown while the pager waits for a key. */
record PagerQuestion(ScrollArea flow, String text) implements ActiveInput {
    PagerQuestion {
        flow.lock.lock();
        try {
            flow.showTemporaryLine(text);
        } finally {
            flow.lock.unlock();
        }
    }

    @Override
    public void printAbove(String lines) {
        flow.write(lines);
        flow.showTemporaryLine(text);
    }

    @Override
    public void withInputLocked(Runnable painting) {
        painting.run();
    }

    @Override
    public void moveToStart(Size size) {
        flow.eraseTemporaryLine();
    }

    @Override
    public void redraw(Size size) {
        flow.showTemporaryLine(text);
    }

    @Override
    public void onFinished(ScrollArea scrollArea) {
        scrollArea.eraseTemporaryLine();
    }
}
