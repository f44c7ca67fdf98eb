package quorumbook.labs.search;

/**
 * A failed case, with the data that the next check needs in order to run it first.
 *
 * @param phase the name of its search
 * @param symptom equal for two runs that fail in the same way, whatever names and values they have
 */
public record FailedCase(String phase, Plan plan, String symptom) {}
