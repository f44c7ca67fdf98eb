package quorumbook.repl.cli.terminal;

import org.jline.terminal.Size;

/** The line being typed, or a question that waits for a key. Background output uses these methods to avoid overwriting that line. */
interface ActiveInput {
    /** Used while no input is being read. */
    ActiveInput NONE = new ActiveInput() {
        @Override
        public void printAbove(String text) {
            throw new IllegalStateException("nobody is typing, so there is no input line to print above");
        }

        @Override
        public void withInputLocked(Runnable drawing) {
            drawing.run();
        }

        @Override
        public void moveToStart(Size size) {}

        @Override
        public void redraw(Size size) {}
    };

    /** Prints complete lines above the input line. */
    void printAbove(String text);

    /** Runs code that draws elsewhere in the window, and keeps the input line from being redrawn meanwhile. */
    void withInputLocked(Runnable drawing);

    /** Moves the cursor to the start of the input line, after the window was resized. */
    void moveToStart(Size size);

    /** Redraws the input line at the cursor's position. */
    void redraw(Size size);

    /** Called when the input has finished, to update the state of the scrolling output. */
    default void onFinished(ScrollArea scrollArea) {
        scrollArea.markLineStart();
    }
}
