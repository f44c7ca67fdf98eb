package quorumbook.labs.search.inject;

import java.util.function.BooleanSupplier;
import quorumbook.labs.search.Plan;

/**
 * The plan of one case, and the settings with which it runs.
 *
 * @param serial makes the names of the case's znodes and topics unique in the trial
 * @param timeoutDivisor shortens the timeouts of a case whose failure would be confirmed by another run
 * @param keepsOutput whether the case may be added to the history; fetching the output of all cases would slow the search
 */
public record CaseSetting(
        Plan plan, int serial, CaseJvms jvms, int timeoutDivisor, boolean keepsOutput, BooleanSupplier cancelled) {}
