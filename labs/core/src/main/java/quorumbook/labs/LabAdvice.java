package quorumbook.labs;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Observation;

/** What a {@link Lab} tells the learner besides the verdict. None of it changes a verdict or points. */
public interface LabAdvice {
    /**
     * Why the attempt cannot pass unless the learner starts over, in whole sentences. The prompt asks after a server command,
     * {@code /await}, {@code /cluster} and {@code /predict}, shows each reason once, and offers {@code /reset}. It is no part of a
     * verdict. Return a reason only if it is certain, and decide from the arguments alone, because the prompt waits for it.
     *
     * <p>Do not give away an answer. The prompt repeats the reason after {@code /check} and {@code /hint}. {@code check} and
     * {@code grade} never call this method, and a change to it leaves recordings current. If it throws, the exception goes to
     * {@code workbook.log}, and nothing is shown.
     *
     * @param history what the learner has done and answered so far
     * @param settled the servers now; empty unless they were seen to have settled since the last command that acted on them
     */
    default Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return Optional.empty();
    }

    /** Why the prompt does not run that line of a Kafka tool now, and what to do first. A submission's lines always run. */
    default Optional<String> reasonToRefuseTool(Bench bench, String line) {
        return Optional.empty();
    }

    /** Lines of figures from the last trial, such as a chart. They are shown above the verdict and are no part of it. */
    default List<String> measurements(History history) {
        return List.of();
    }
}
