package quorumbook.repl.grading.run;

import java.time.Duration;
import quorumbook.repl.file.MarkerLine;

/** The time limit for one input of a submission: one minute, unless the submission has a line such as {@code // time limit: 5 s}. */
final class TimeLimit {
    private static final Duration DEFAULT = Duration.ofSeconds(60);
    private static final MarkerLine MARKER = new MarkerLine("time limit ?: ?([0-9]{1,4}) ?s");

    private TimeLimit() {}

    static Duration of(String submission) {
        return MARKER.in(submission)
                .map(line -> Duration.ofSeconds(Long.parseLong(line.group(1))))
                .findFirst()
                .orElse(DEFAULT);
    }
}
