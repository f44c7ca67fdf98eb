package quorumbook.repl.grading.rubric;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.labs.ExtendedCheck;

/**
 * Parses a rubric file, such as this one:
 *
 * <pre>
 * points: 10                # the default for each exercise
 * extended: true            # runs the extended check, without points; can also be set for one exercise
 * exercises:
 *   zookeeper/tree: 5
 *   zookeeper/lock:
 *     points: 20
 *     checks:
 *       lock-is-released: 2
 *       one-holder-at-a-time: {shares: 3, safety: true, cap: 0.25}
 * </pre>
 */
final class RubricFile {
    private static final BigDecimal MOST_POINTS = BigDecimal.valueOf(1_000_000);

    private final Map<String, Declared> known;

    private RubricFile(Map<String, Declared> known) {
        this.known = known;
    }

    static Rubric read(Path file, Map<String, Declared> known) throws IOException {
        return new RubricFile(known)
                .rubric(Place.read(file, "the rubric is empty; it begins with points: or exercises:"), file);
    }

    private Rubric rubric(Place root, Path file) {
        Map<String, Place> keys = root.keys("points", "exercises", "extended");
        BigDecimal points = points(keys, Worth.DEFAULT);
        Map<String, Worth> exercises = new LinkedHashMap<>();
        boolean extended = asksForExtended(keys, false);
        known.forEach((id, has) -> exercises.put(id, Worth.of(points, has, extendedShare(has, extended))));
        if (keys.containsKey("exercises")) {
            keys.get("exercises").entries().forEach((id, place) -> {
                Declared has = known.get(id);
                if (has == null) {
                    throw place.refused("there is no exercise '" + id + "'; there are "
                            + String.join(", ", new TreeSet<>(known.keySet())));
                }
                exercises.put(id, worth(id, has, place, points, extended));
            });
        }
        return new Rubric(
                points,
                exercises,
                keys.containsKey("exercises") ? keys.get("exercises").entries().keySet() : Set.of(),
                Optional.of(file));
    }

    private static Worth worth(String exercise, Declared has, Place place, BigDecimal otherwise, boolean extended) {
        if (place.isScalar()) {
            return Worth.of(place.number(BigDecimal.ZERO, MOST_POINTS), has, extendedShare(has, extended));
        }
        Map<String, Place> keys = place.keys("points", "checks", "extended");
        Place asked = keys.get("extended");
        if (asked != null && asked.truth() && !has.hasExtended()) {
            throw asked.refused(exercise + " has no extended check; remove this line");
        }
        Map<String, Worth.Share> checks = new LinkedHashMap<>(extendedShare(has, asksForExtended(keys, extended)));
        if (keys.containsKey("checks")) {
            keys.get("checks").entries().forEach((id, check) -> {
                if (!has.withExtended().contains(id)) {
                    throw check.refused(
                            exercise + " has no check '" + id + "'; it has " + String.join(", ", has.withExtended()));
                }
                if (!has.checks().contains(id) && !asksForExtended(keys, true)) {
                    throw check.refused(exercise
                            + " says extended: false, so that check cannot have a share; remove one of the two");
                }
                checks.put(id, share(check, has.share(id)));
            });
            if (has.withExtended().stream()
                    .allMatch(id ->
                            checks.getOrDefault(id, has.share(id)).shares().signum() == 0)) {
                throw place.refused("no check of " + exercise + " has a share of its points; give one of them 1");
            }
        }
        Worth worth = Worth.of(points(keys, otherwise), has, checks);
        return keys.containsKey("checks") ? worth.settingShares() : worth;
    }

    private static boolean asksForExtended(Map<String, Place> keys, boolean otherwise) {
        return keys.containsKey("extended") ? keys.get("extended").truth() : otherwise;
    }

    private static Map<String, Worth.Share> extendedShare(Declared has, boolean asked) {
        return asked && has.hasExtended() ? Map.of(ExtendedCheck.ID, Worth.Share.NONE) : Map.of();
    }

    private static BigDecimal points(Map<String, Place> keys, BigDecimal otherwise) {
        return keys.containsKey("points") ? keys.get("points").number(BigDecimal.ZERO, MOST_POINTS) : otherwise;
    }

    /** Parses the entry of one check. {@code otherwise} has the exercise's defaults for the keys that are missing. */
    private static Worth.Share share(Place place, Worth.Share otherwise) {
        if (place.isScalar()) {
            return new Worth.Share(place.number(BigDecimal.ZERO, MOST_POINTS), otherwise.safety(), otherwise.cap());
        }
        Map<String, Place> keys = place.keys("shares", "safety", "cap");
        Place safety = keys.get("safety");
        boolean caps = safety == null ? otherwise.safety() : safety.truth();
        Place cap = keys.get("cap");
        if (cap != null && !caps) {
            throw cap.refused("a cap is for a check about safety; write safety: true beside it");
        }
        Place shares = keys.get("shares");
        BigDecimal unsaid = caps ? otherwise.shares() : BigDecimal.ONE;
        return new Worth.Share(
                shares == null ? unsaid : shares.number(BigDecimal.ZERO, MOST_POINTS),
                caps,
                cap == null ? BigDecimal.ZERO : cap.number(BigDecimal.ZERO, BigDecimal.ONE));
    }
}
