package quorumbook.repl.grading.intake;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * When work was handed in, according to the classroom server or the course site. A file's modification time is never used.
 *
 * @param time in ISO 8601; empty unless the kind is {@code INSTANT} or {@code LOCAL_TIME}
 * @param zone the zone of a local time as the site abbreviates it, such as {@code EST}, if the site does
 * @param firstSent present if the learner's workbook says that it tried to send the work before it arrived
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Arrival(Kind kind, String time, Optional<String> zone, Optional<FirstSent> firstSent) {
    public static final Arrival UNKNOWN = new Arrival(Kind.UNKNOWN, "");

    public enum Kind {
        UNKNOWN,
        INSTANT,
        /** The file names of Blackboard and the worksheets of Moodle have no zone. */
        LOCAL_TIME,
        /** Canvas states no time, only whether the work was late. */
        MARKED_LATE,
        MARKED_PUNCTUAL
    }

    /**
     * @param time by the learner's clock, so it is a claim
     * @param classWasOff whether the class was not running at that time, by the teacher's clock
     */
    public record FirstSent(Instant time, boolean classWasOff) {}

    public Arrival(Kind kind, String time) {
        this(kind, time, Optional.empty(), Optional.empty());
    }

    public static Arrival delayed(Instant arrived, Instant firstSent, boolean classWasOff) {
        return new Arrival(
                Kind.INSTANT, arrived.toString(), Optional.empty(), Optional.of(new FirstSent(firstSent, classWasOff)));
    }

    public static Arrival at(Instant time) {
        return new Arrival(Kind.INSTANT, time.toString());
    }

    /** Parses a time with a {@link DateTimeFormatter} pattern. Returns {@link #UNKNOWN} if the text does not match. */
    public static Arrival parse(String text, String pattern, Locale locale) {
        return parse(text, DateTimeFormatter.ofPattern(pattern, locale));
    }

    public static Arrival parse(String text, DateTimeFormatter format) {
        try {
            var time = format.parseBest(text, Instant::from, LocalDateTime::from);
            return new Arrival(time instanceof Instant ? Kind.INSTANT : Kind.LOCAL_TIME, time.toString());
        } catch (DateTimeException e) {
            return UNKNOWN;
        }
    }

    /** The time in that zone, if there is a time. A local time is assumed to be in that zone. */
    public Optional<ZonedDateTime> in(ZoneId zone) {
        return switch (kind) {
            case INSTANT -> Optional.of(Instant.parse(time).atZone(zone));
            case LOCAL_TIME -> Optional.of(LocalDateTime.parse(time).atZone(zone));
            case UNKNOWN, MARKED_LATE, MARKED_PUNCTUAL -> Optional.empty();
        };
    }

    Arrival inZone(Optional<String> abbreviation) {
        return new Arrival(kind, time, abbreviation, firstSent);
    }

    /** Like {@link #in}, but follows the stated zone. There are several times if its abbreviation is ambiguous, as {@code CST} is. */
    public List<ZonedDateTime> possibleIn(ZoneId dueZone) {
        if (zone.isEmpty() || kind != Kind.LOCAL_TIME) {
            return in(dueZone).stream().toList();
        }
        LocalDateTime local = LocalDateTime.parse(time);
        return ZoneAbbreviation.offsets(zone.get(), local, dueZone).stream()
                .map(offset -> local.atOffset(offset).atZoneSameInstant(dueZone))
                .toList();
    }
}
