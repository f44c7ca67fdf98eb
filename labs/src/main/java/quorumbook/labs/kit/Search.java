package quorumbook.labs.kit;

import java.util.List;

/** A phase of a trial that runs its scenarios undisturbed, and then with each disturbance at each request that the program sent. */
public final class Search {
    private static final int DEFAULT_BUDGET = 24;
    static final int DEFAULT_PARALLELISM = 8;

    final String phase;
    final List<Scenario> scenarios;
    final int budget;
    final int parallelism;
    final boolean startsEarly;

    /** Sets up fresh state, says what may happen, calls the program, and states what must hold. Many run at the same time. */
    @FunctionalInterface
    public interface Scenario {
        void run(Case run) throws Exception;
    }

    private Search(String phase, List<Scenario> scenarios, int budget, int parallelism, boolean startsEarly) {
        if (scenarios.isEmpty() || budget < 1 || parallelism < 1) {
            throw new IllegalArgumentException(Message.of(
                    "The search \"{0}\" needs a scenario, and a budget and a parallelism of at least 1.", phase));
        }
        this.phase = phase;
        this.scenarios = scenarios;
        this.budget = budget;
        this.parallelism = parallelism;
        this.startsEarly = startsEarly;
    }

    /** @param phase completes "when …" in messages */
    public static Search when(String phase, Scenario... scenarios) {
        return new Search(phase, List.of(scenarios), DEFAULT_BUDGET, DEFAULT_PARALLELISM, false);
    }

    /** The most disturbed cases, for all scenarios together. */
    public Search budget(int cases) {
        return new Search(phase, scenarios, cases, parallelism, startsEarly);
    }

    /** How many cases run at the same time. Use 1 if a scenario does something to a server. */
    public Search parallelism(int cases) {
        return new Search(phase, scenarios, budget, cases, startsEarly);
    }

    /** For scenarios that mostly wait: their undisturbed cases start in the background as soon as the first search has passed. */
    public Search startedEarly() {
        return new Search(phase, scenarios, budget, parallelism, true);
    }
}
