package quorumbook.repl.cli.terminal;

import org.jline.terminal.Size;

/** The pager's question: a temporary line that is shown while the pager waits for a key. */
record PagerQuestion(ScrollArea outputArea, String text) implements ActiveInput {
    PagerQuestion {
        outputArea.lock.lock();
        try {
            outputArea.showTemporaryLine(text);
        } finally {
            outputArea.lock.unlock();
        }
    }

    @Override
    public void printAbove(String lines) {
        outputArea.write(lines);
        outputArea.showTemporaryLine(text);
    }

    @Override
    public void withInputLocked(Runnable drawing) {
        drawing.run();
    }

    @Override
    public void moveToStart(Size size) {
        outputArea.eraseTemporaryLine();
    }

    @Override
    public void redraw(Size size) {
        outputArea.showTemporaryLine(text);
    }

    @Override
    public void onFinished(ScrollArea scrollArea) {
        scrollArea.eraseTemporaryLine();
    }
}
