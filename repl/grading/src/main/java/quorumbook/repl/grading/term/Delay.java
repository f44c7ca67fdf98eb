package quorumbook.repl.grading.term;

import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * By how many days a hand-in is known to be late; 0 if it is punctual.
 *
 * @param time empty if only the days are known
 */
public record Delay(long days, Optional<ZonedDateTime> time, boolean isStatedByTeacher) {}
