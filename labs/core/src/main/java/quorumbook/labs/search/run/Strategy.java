package quorumbook.labs.search.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.search.Plan;
import quorumbook.labs.search.Planner;
import quorumbook.labs.search.Trace;
import quorumbook.labs.search.WalkPlan;
import quorumbook.labs.search.WalkShrinker;

/** Chooses the cases of a fault search, in batches called waves. The choice never depends on the order in which cases finish. */
public sealed interface Strategy {
    /** The cases to run after all earlier waves have passed with these traces. An empty list ends the search. */
    List<Plan> nextWave(List<List<Trace>> earlier, long seed);

    /** How many case numbers to reserve, at least one per case. Znode paths contain them, so a change affects all later searches. */
    int caseNumbers();

    /** Whether the plan is valid for this strategy. It may come from a cache that another version of the exercise has written. */
    boolean canRun(Plan plan);

    Strategy withBudget(int cases);

    default Strategy withWalksUpTo(int number) {
        return this;
    }

    /** Returns a smaller plan to rerun in place of the failed plan; empty if this strategy cannot shrink plans. */
    default Optional<Plan> shrink(Plan failed, WalkShrinker.Runner runner) throws Exception {
        return Optional.empty();
    }

    /** Runs each scenario without faults, then with one fault, then with several. So the first failing case needs no shrinking. */
    record Systematic(int scenarios, int disturbedCases) implements Strategy {
        /** Far more than a trial can run. An author may write Integer.MAX_VALUE for a budget without a limit. */
        private static final int MAX_CASES = 1_000_000;

        @Override
        public List<Plan> nextWave(List<List<Trace>> earlier, long seed) {
            return switch (earlier.size()) {
                case 0 ->
                    IntStream.range(0, scenarios).mapToObj(Plan::undisturbed).toList();
                case 1 -> new Planner(earlier.get(0), disturbedCases, seed).singles();
                case 2 -> new Planner(earlier.get(0), disturbedCases, seed).followUps(earlier.get(1));
                default -> List.of();
            };
        }

        @Override
        public int caseNumbers() {
            return scenarios + Math.min(disturbedCases, MAX_CASES);
        }

        @Override
        public boolean canRun(Plan plan) {
            return plan.walk().isEmpty() && plan.scenario() >= 0 && plan.scenario() < scenarios;
        }

        @Override
        public Strategy withBudget(int cases) {
            return new Systematic(scenarios, cases);
        }
    }

    /** Runs the random walks with the seeds from 1 to {@code count} and the seeds in {@code extraSeeds}, in one wave. */
    record Walks(int count, List<Integer> extraSeeds) implements Strategy {
        @Override
        public List<Plan> nextWave(List<List<Trace>> earlier, long seed) {
            return earlier.isEmpty() ? plans() : List.of();
        }

        private List<Plan> plans() {
            return Stream.concat(IntStream.rangeClosed(1, count).boxed(), extraSeeds.stream())
                    .distinct()
                    .map(number -> Plan.of(new WalkPlan(number, List.of())))
                    .toList();
        }

        @Override
        public int caseNumbers() {
            return 1 + plans().size() + count;
        }

        @Override
        public boolean canRun(Plan plan) {
            return plan.walk().isPresent() && plan.scenario() == 0;
        }

        @Override
        public Strategy withBudget(int cases) {
            return new Walks(cases, extraSeeds);
        }

        @Override
        public Strategy withWalksUpTo(int number) {
            return withBudget(Math.max(count, number));
        }

        @Override
        public Optional<Plan> shrink(Plan failed, WalkShrinker.Runner runner) throws Exception {
            return Optional.of(Plan.of(WalkShrinker.shrink(failed.walk().orElseThrow(), runner)));
        }
    }
}
