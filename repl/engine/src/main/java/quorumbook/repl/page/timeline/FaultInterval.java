package quorumbook.repl.page.timeline;

import java.util.Set;
import java.util.TreeSet;

/**
 * The interval from the injection of a fault until it is healed.
 *
 * @param words the fault's name in the history, such as {@code "zk3 paused"}
 * @param lanes the lanes of the servers for which the fault has a proof
 * @param from the number of the moment at which it begins
 * @param to the number of the moment at which it is healed; greater than the last moment's number if it is never healed
 */
public record FaultInterval(String words, Set<Lane> lanes, int from, int to) {
    public FaultInterval {
        lanes = java.util.Collections.unmodifiableSet(new TreeSet<>(lanes));
    }

    boolean coversTimeAfter(int number) {
        return from <= number && number < to;
    }
}
