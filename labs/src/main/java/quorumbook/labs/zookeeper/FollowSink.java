package quorumbook.labs.zookeeper;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Recorder;
import quorumbook.labs.program.Halt;
import quorumbook.labs.program.Report;

/**
 * Notes what a copy of {@code follow} reports, and knows whether it has come to the value written last. When it has
 * reported the first one it stands still.
 */
final class FollowSink implements Consumer<Report> {
    /** More than any program has to say in a trial: one that reports in a loop shall not fill our memory. */
    static final int MOST = 2_000;

    private final Recorder recorder;
    private final Halt start = new Halt();
    private final Halt held = new Halt();
    private final Set<String> written = new LinkedHashSet<>();
    private String newest = "";
    private String last = "";
    private int reports;
    private boolean wantsToHold;
    private Optional<Report> unnoted = Optional.empty();
    private int sinceHeld;
    private boolean overtaken;

    FollowSink(Recorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void accept(Report report) {
        if (holds(report)) {
            held.standStill();
        } else if (hasNewest()) {
            start.standStill();
        }
    }

    /** Lets the program go on after its first value; it does not stand still again. */
    void goOn() {
        start.goOn();
    }

    /** The next report of the newest value is neither noted nor answered until {@link #release}. Works once. */
    synchronized void holdNext() {
        wantsToHold = true;
    }

    synchronized boolean isHolding() {
        return unnoted.isPresent();
    }

    /** Lets the held call return. It is noted with the next report, after it if the two calls overlap. */
    synchronized void release() {
        wantsToHold = false;
        held.goOn();
    }

    /** Notes the held report now, if no other has come. */
    synchronized void flush() {
        unnoted.ifPresent(this::note);
        unnoted = Optional.empty();
    }

    /** Whether a newer value was noted before the held one. */
    synchronized boolean wasOvertaken() {
        return overtaken;
    }

    /** Takes the report, and tells whether its call is to be held. */
    private synchronized boolean holds(Report report) {
        boolean isNewest =
                report.what().equals(Followed.VALUE) && report.value().equals(newest);
        if (wantsToHold && isNewest) {
            wantsToHold = false;
            unnoted = Optional.of(report);
            sinceHeld = 0;
            return true;
        }
        sinceHeld++;
        if (report.overlaps() < sinceHeld) {
            flush();
        }
        note(report);
        if (unnoted.isPresent() && isNewest) {
            overtaken = true;
            flush();
        }
        return false;
    }

    private void note(Report report) {
        reports++;
        if (reports > MOST) {
            return;
        }
        if (report.what().equals(Followed.VALUE)) {
            last = report.value();
            recorder.note(at -> new Event.Noted(at, Followed.REPORTED, report.value()));
        } else {
            recorder.note(at -> new Event.Noted(at, Followed.OTHERWISE, report.what()));
        }
    }

    /** Takes a value that will be written next, unless it was written before. */
    synchronized boolean isNew(String value) {
        boolean isNew = written.add(value);
        if (isNew) {
            newest = value;
        }
        return isNew;
    }

    /** How many values were written, the first one among them. */
    synchronized int changes() {
        return written.size();
    }

    synchronized boolean hasNewest() {
        return last.equals(newest);
    }

    synchronized boolean isFull() {
        return reports > MOST;
    }
}
