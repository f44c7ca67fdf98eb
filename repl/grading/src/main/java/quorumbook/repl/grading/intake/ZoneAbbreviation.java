package quorumbook.repl.grading.intake;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Finds the offsets that an abbreviation such as {@code EST} can stand for. */
final class ZoneAbbreviation {
    private static final DateTimeFormatter SHORT_NAME = DateTimeFormatter.ofPattern("z", Locale.US);
    private static final List<ZoneOffset> EARLIEST_AND_LATEST =
            List.of(ZoneOffset.ofHours(14), ZoneOffset.ofHours(-12));

    private ZoneAbbreviation() {}

    /** The deadline's own zone settles an ambiguous abbreviation. For an unknown one, any offset is possible. */
    static List<ZoneOffset> offsets(String abbreviation, LocalDateTime time, ZoneId dueZone) {
        if (abbreviation.matches("(GMT|UTC)?[+-](0\\d|1[0-4])(:?[0-5]\\d)?")) {
            return List.of(time.atZone(ZoneId.of(abbreviation)).getOffset());
        }
        Predicate<ZonedDateTime> fits = each -> SHORT_NAME.format(each).equals(abbreviation);
        if (fits.test(time.atZone(dueZone))) {
            return List.of(time.atZone(dueZone).getOffset());
        }
        List<ZoneOffset> offsets = ZoneId.getAvailableZoneIds().stream()
                .map(id -> time.atZone(ZoneId.of(id)))
                .filter(fits)
                .map(ZonedDateTime::getOffset)
                .distinct()
                .sorted()
                .toList();
        return offsets.isEmpty() ? EARLIEST_AND_LATEST : offsets;
    }
}
