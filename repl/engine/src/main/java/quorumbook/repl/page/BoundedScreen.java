package quorumbook.repl.page;

import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Translator;

/**
 * A screen for programs that no user watches. It stores the beginning and the end of the output and drops the middle. It calls a callback
 * once if the output exceeds a limit. Thread-safe.
 */
public final class BoundedScreen implements Screen {
    private final int kept;
    private final long most;
    private final Translator translator;
    private final Runnable flooded;
    private final StringBuilder head = new StringBuilder();
    private final StringBuilder tail = new StringBuilder();
    private long dropped;
    private long all;
    private boolean told;

    /**
     * @param kept the number of characters to store from the beginning, and again from the end
     * @param most the output limit in characters; {@code flooded} is called on the thread that exceeds it
     * @param translator translates the stored text; the limit counts the English text, so it is the same in every language
     */
    public BoundedScreen(int kept, long most, Translator translator, Runnable flooded) {
        this.translator = translator;
        this.kept = kept;
        this.most = most;
        this.flooded = flooded;
    }

    @Override
    public void show(Page page) {
        if (page.isEmpty()) {
            return;
        }
        String english = page.plainText();
        String words = translator.isEnglish() ? english : new PlainText(translator).of(page);
        synchronized (this) {
            char last = tail.isEmpty()
                    ? (head.isEmpty() ? '\n' : head.charAt(head.length() - 1))
                    : tail.charAt(tail.length() - 1);
            String before = last == '\n' ? "" : "\n";
            all += before.length() + english.length() + 1;
            take(before + words + "\n");
        }
        tell();
    }

    @Override
    public void stream(Stream stream, String chunk) {
        synchronized (this) {
            all += chunk.length();
            take(translator.value(chunk));
        }
        tell();
    }

    private void take(String words) {
        int first = Math.min(words.length(), kept - head.length());
        head.append(words, 0, first);
        String rest = words.substring(first);
        if (rest.length() > kept) {
            dropped += tail.length() + rest.length() - kept;
            tail.setLength(0);
            tail.append(rest, rest.length() - kept, rest.length());
            return;
        }
        tail.append(rest);
        // Trim only when the tail has doubled, because deleting from the front copies all remaining characters.
        if (tail.length() > 2 * kept) {
            dropped += tail.length() - kept;
            tail.delete(0, tail.length() - kept);
        }
    }

    private void tell() {
        synchronized (this) {
            if (told || all <= most) {
                return;
            }
            told = true;
        }
        flooded.run();
    }

    @Override
    public void happened(Page page) {
        show(page);
    }

    @Override
    public void busy(String phase) {}

    @Override
    public void idle() {}

    /** Always empty, because no user can answer. */
    @Override
    public Optional<String> ask(String prompt) {
        return Optional.empty();
    }

    /** The stored output, with a line that says how many characters were dropped. */
    public synchronized String text() {
        int over = Math.max(0, tail.length() - kept);
        String end = tail.substring(over);
        long missing = dropped + over;
        return missing == 0
                ? head + end
                : head + translator.text(Texts.of("\n… {0} characters left out …\n", missing)) + end;
    }
}
