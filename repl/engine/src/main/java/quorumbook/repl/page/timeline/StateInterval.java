package quorumbook.repl.page.timeline;

/**
 * The interval during which a lane is in one state.
 *
 * @param from the number of the moment at which it begins
 * @param to the number of the moment at which it ends; greater than the last moment's number if it never ends
 */
public record StateInterval(Lane lane, State state, int from, int to) {
    /** Whether this interval includes the time between the moment with that number and the next moment. */
    boolean coversTimeAfter(int number) {
        return from <= number && number < to;
    }
}
