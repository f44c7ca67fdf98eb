package quorumbook.repl.workbook;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import quorumbook.labs.kit.Causes;

/**
 * Chooses the seed for the next attempt at a drill, a troubleshooting exercise whose seed selects the cause of the problem. A cause that
 * the learner has solved recurs only after all other causes are solved.
 */
record DrillSeeds(Causes causes, Set<Long> passedSeeds) {
    /** Returns the seed, or a nearby one if the seed's cause is solved and another cause is not. */
    long preferringUnsolved(long seed) {
        Set<String> solved = passedSeeds.stream().map(causes::drawnBy).collect(Collectors.toSet());
        return LongStream.iterate(seed, previous -> causes.seedAfter(previous, seed))
                .limit(causes.ids().size())
                .filter(each -> !solved.contains(causes.drawnBy(each)))
                .findFirst()
                .orElse(seed);
    }
}
