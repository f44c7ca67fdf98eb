package quorumbook.labs.zookeeper.oneshotwatches;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.Report;

/** Draws the values to write, and records those that the program reports. */
final class ValueLog {
    static final Note<String> REPORTED = Note.text("value-reported");

    /** The name of a report that is not "value". */
    static final Note<String> OTHER_REPORT = Note.text("otherwise-reported");

    private final Trial trial;
    private final Set<String> written = new HashSet<>();
    private String newest = "";
    private String last = "";
    private int reports;
    private boolean deferNewest;
    private Optional<Report> deferred = Optional.empty();
    private int sinceDeferred;
    private boolean overtaken;

    ValueLog(Trial trial) {
        this.trial = trial;
    }

    synchronized String next() {
        do {
            newest = (100 + trial.random().nextInt(900)) + "."
                    + (10 + trial.random().nextInt(90));
        } while (!written.add(newest));
        return newest;
    }

    synchronized boolean isNewest(Report report) {
        return report.what().equals("value") && report.value().equals(newest);
    }

    /** The next report of the newest value is recorded with the report after it: second, if the two calls overlap. */
    synchronized void deferNewest(boolean defer) {
        deferNewest = defer;
    }

    synchronized void accept(Report report) {
        if (deferNewest && isNewest(report)) {
            deferNewest = false;
            deferred = Optional.of(report);
            sinceDeferred = 0;
            return;
        }
        sinceDeferred++;
        if (report.overlaps() < sinceDeferred) {
            flush();
        }
        record(report);
        if (deferred.isPresent() && isNewest(report)) {
            overtaken = true;
            flush();
        }
    }

    synchronized void flush() {
        deferred.ifPresent(this::record);
        deferred = Optional.empty();
    }

    private void record(Report report) {
        reports++;
        if (isFull()) {
            return;
        }
        if (report.what().equals("value")) {
            last = report.value();
            trial.note(REPORTED, last);
        } else {
            trial.note(OTHER_REPORT, report.what());
        }
    }

    synchronized boolean wasOvertaken() {
        return overtaken;
    }

    synchronized int count() {
        return written.size();
    }

    synchronized boolean hasNewest() {
        return last.equals(newest);
    }

    synchronized boolean isFull() {
        return reports > Worker.MAX_REPORTS;
    }
}
