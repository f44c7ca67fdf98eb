package quorumbook.labs.kit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import quorumbook.labs.Bench;

/**
 * The possible causes of the symptom in a troubleshooting exercise ({@link Drill}). The attempt's seed selects one cause, which appears in
 * neither the given values nor the history.
 */
public final class Causes {
    private final Map<String, Exercise.Step<Bench>> stagings;

    private Causes(Map<String, Exercise.Step<Bench>> stagings) {
        this.stagings = stagings;
    }

    /**
     * Creates a list with one cause. Add more causes with {@link #or}.
     *
     * @param staging the step that breaks the healthy service in this way; it must record no events
     */
    public static Causes of(String id, Exercise.Step<Bench> staging) {
        return new Causes(Map.of()).or(id, staging);
    }

    /** Adds a cause. Adding or reordering causes changes which one a seed selects, so earlier submissions no longer match their cause. */
    public Causes or(String id, Exercise.Step<Bench> staging) {
        if (!id.matches("[a-z0-9-]+") || stagings.containsKey(id)) {
            throw new IllegalArgumentException(
                    "'" + id + "' cannot name a cause. Give each its own id, such as disk-full.");
        }
        Map<String, Exercise.Step<Bench>> all = new LinkedHashMap<>(stagings);
        all.put(id, staging);
        return new Causes(all);
    }

    public List<String> ids() {
        return List.copyOf(stagings.keySet());
    }

    public String drawnBy(long seed) {
        return ids().get(Math.floorMod(seed, stagings.size()));
    }

    /** A seed close to {@code near} that draws this cause. */
    public long seedFor(String id, long near) {
        if (!stagings.containsKey(id)) {
            throw new IllegalArgumentException("There is no cause '" + id + "'; there are " + ids() + ".");
        }
        return near - Math.floorMod(near, stagings.size()) + ids().indexOf(id);
    }

    /** A seed close to {@code near} that draws the next cause, so that repeated attempts go through all causes. */
    public long seedAfter(long previous, long near) {
        return seedFor(drawnBy(previous + 1), near);
    }

    /** Breaks the service with the cause that this attempt's seed selects. Call it in {@code setUp}. */
    public void stage(Bench bench) throws Exception {
        Objects.requireNonNull(stagings.get(drawnBy(bench.given().seed()))).run(bench);
    }
}
