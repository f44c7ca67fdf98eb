package quorumbook.repl.workbook.quiz;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Trial;

/** Compares a passing program with the model answer: for each phase of the trial, the cases passed and the number of requests. */
public record ProgramComparison(List<Phase> phases) {
    /**
     * One phase of the trial.
     *
     * @param cases how many cases the program passed; 1 in a phase without a fault search
     * @param requests the number of requests in the cases without a fault; empty if the history has no count
     * @param modelRequests that number for the model answer; also empty if the model answer was recorded with another revision of the trial
     */
    public record Phase(String name, long cases, Optional<Long> requests, Optional<Long> modelRequests) {}

    public ProgramComparison {
        phases = List.copyOf(phases);
    }

    public static ProgramComparison of(History learnerHistory, Optional<History> model) {
        List<Phase> modelPhases = model.filter(
                        history -> Exercise.revisionOf(history) == Exercise.revisionOf(learnerHistory))
                .map(ProgramComparison::phasesOf)
                .orElse(List.of());
        return new ProgramComparison(phasesOf(learnerHistory).stream()
                .map(phase -> new Phase(
                        phase.name(),
                        phase.cases(),
                        phase.requests(),
                        modelPhases.stream()
                                .filter(other -> other.name().equals(phase.name()))
                                .findFirst()
                                .flatMap(Phase::requests)))
                .toList());
    }

    private static List<Phase> phasesOf(History history) {
        Evidence trial = Evidence.of(history).lastTrial();
        List<Event.Phase> starts = trial.all(Event.Phase.class);
        List<Phase> phases = new ArrayList<>();
        for (int index = 0; index < starts.size(); index++) {
            Evidence rest = trial.since(starts.get(index));
            Evidence part = index + 1 < starts.size() ? rest.before(starts.get(index + 1)) : rest;
            phases.add(new Phase(
                    starts.get(index).name(),
                    Math.max(1, Checks.casesPassed(part)),
                    part.find(Trial.REQUESTS),
                    Optional.empty()));
        }
        return phases;
    }

    public boolean hasRequests() {
        return phases.stream().anyMatch(phase -> phase.requests().isPresent());
    }

    public boolean hasModelRequests() {
        return phases.stream().anyMatch(phase -> phase.modelRequests().isPresent());
    }
}
