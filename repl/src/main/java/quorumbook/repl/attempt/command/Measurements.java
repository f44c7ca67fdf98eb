package quorumbook.repl.attempt.command;

import java.util.List;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Tone;

/** The figures that an exercise measured at a check. */
public final class Measurements {
    private Measurements() {}

    /** To go above the verdict; empty if nothing was measured. */
    public static Page of(Lab lab, Report report) {
        List<String> lines = lab.measurements(report.history());
        return lines.isEmpty()
                ? Page.empty()
                : Page.writing()
                        .verbatim(Tone.PLAIN, Texts.join("\n", lines))
                        .gap()
                        .done();
    }
}
