package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Stores a limited number of an attempt's frames (past cluster states, with captions that say what changed). Not thread-safe. */
final class FrameBuffer {
    static final int CAPACITY = 500;
    private static final int MAX_CAPTIONS = 12;
    /** Limits the rate of similar frames, because under load offsets and zxids differ in every observation. */
    private static final Duration REPEAT_GAP = Duration.ofSeconds(1);

    private final List<Frame> frames = new ArrayList<>();
    private long nextId = 1;

    /** Adds a frame, unless nothing changed. If it repeats the last frame too soon, only that frame's caption counts increase. */
    void add(Instant at, List<Caption> captions, ClusterState state) {
        Frame frame =
                new Frame(nextId, at, captions.stream().limit(MAX_CAPTIONS).toList(), state);
        if (!frames.isEmpty() && !frame.hasMajorEvent()) {
            Frame last = frames.get(frames.size() - 1);
            boolean isSoon = at.isBefore(last.at().plus(REPEAT_GAP));
            if (captions.isEmpty() && (isSoon || state.hasSameValues(last.state()))) {
                return;
            }
            if (isSoon && frame.repeats(last)) {
                frames.set(frames.size() - 1, last.plus(frame));
                return;
            }
        }
        nextId++;
        frames.add(frame);
        if (frames.size() > CAPACITY) {
            // Evict the oldest frame without a major event, but only from the older half, so that recent frames remain.
            frames.remove(IntStream.range(0, CAPACITY / 2)
                    .filter(index -> !frames.get(index).hasMajorEvent())
                    .findFirst()
                    .orElse(0));
        }
    }

    /** Replaces {@code old} if it is the latest caption that begins with its first word (a server's name). Returns whether it did. */
    boolean replaceLatest(Caption old, Caption replacement) {
        String subject = old.text().substring(0, old.text().indexOf(' ') + 1);
        for (int at = frames.size() - 1; at >= 0; at--) {
            Frame frame = frames.get(at);
            if (frame.captions().stream().anyMatch(each -> each.text().startsWith(subject))) {
                List<Caption> captions = frame.captions().stream()
                        .map(each -> each.equals(old) ? replacement : each)
                        .toList();
                frames.set(at, new Frame(frame.id(), frame.at(), captions, frame.state()));
                return frame.captions().contains(old);
            }
        }
        return false;
    }

    void removeAfter(Instant at, String caption) {
        frames.replaceAll(frame -> frame.at().isAfter(at) ? frame.without(caption) : frame);
    }

    /** The state of the last frame at or before {@code at}, or else of the first frame. */
    Optional<ClusterState> stateAt(Instant at) {
        return frames.stream()
                .reduce((earlier, later) -> later.at().isAfter(at) ? earlier : later)
                .map(Frame::state);
    }

    /** Oldest first. */
    List<Frame> all() {
        return List.copyOf(frames);
    }
}
