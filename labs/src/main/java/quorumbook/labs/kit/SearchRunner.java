package quorumbook.labs.kit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Event.CaseOutcome;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.search.Plan;
import quorumbook.labs.search.Planner;
import quorumbook.labs.search.Trace;

/**
 * Runs searches in order, until a case fails. Cases share JVMs and have short timeouts, either of which could fail a right program.
 * So a failure counts only if the case fails again in JVMs of its own, with the full timeouts.
 */
final class SearchRunner implements AutoCloseable {
    private static final int SHORT_TIMEOUT_DIVISOR = 3;

    /** Of a longer case, the history keeps the beginning and the end. */
    private static final int MAX_EVENTS = 400;

    private final Trial trial;
    private final CaseJvms shared;
    private final Map<Search, CaseBatch> startedEarly = new HashMap<>();
    private final List<Event.SearchedCase> tried = new ArrayList<>();
    private boolean jvmsAreNew = true;
    private int notReproduced;
    private long undisturbedRequests;

    /** Only a case that runs alone can end the trial. */
    private enum Scheduling {
        ALONE,
        WITH_OTHERS
    }

    private SearchRunner(Trial trial) {
        this.trial = trial;
        this.shared = new CaseJvms(trial.bench().programs());
    }

    static void run(Trial trial, List<Search> searches) throws Exception {
        CaseData.deleteZnodesOfLastFailure(trial.bench());
        try (SearchRunner runner = new SearchRunner(trial)) {
            for (int index = 0; index < searches.size(); index++) {
                runner.search(searches.get(index));
                if (index == 0) {
                    searches.stream()
                            .skip(1)
                            .filter(search -> search.startsEarly)
                            .forEach(runner::startEarly);
                }
            }
        }
    }

    private static List<Plan> undisturbed(Search search) {
        return IntStream.range(0, search.scenarios.size())
                .mapToObj(Plan::undisturbed)
                .toList();
    }

    private void startEarly(Search search) {
        startedEarly.put(search, start(search, undisturbed(search), shared, 1, Scheduling.WITH_OTHERS));
    }

    private void search(Search search) throws Exception {
        trial.phase(search.phase);
        tried.clear();
        undisturbedRequests = 0;
        Planner planner = new Planner(
                runAll(search, undisturbed(search)),
                search.budget,
                trial.bench().given().seed());
        runAll(search, planner.followUps(runAll(search, planner.singles())));
        trial.record(at -> new Event.Searched(at, tried));
        trial.note(Trial.REQUESTS, undisturbedRequests);
    }

    private List<Trace> runAll(Search search, List<Plan> plans) throws Exception {
        List<Trace> traces = new ArrayList<>();
        if (jvmsAreNew) {
            jvmsAreNew = false;
            traces.add(runAlone(search, plans.get(0), shared, CaseOutcome.PASSED));
        }
        while (traces.size() < plans.size()) {
            traces.addAll(runUntilFailure(search, plans.subList(traces.size(), plans.size())));
            if (traces.size() < plans.size()) {
                trial.bench().phase(Message.of("{0}: repeating case {1}", search.phase, tried.size() + 1));
                try (CaseJvms own = new CaseJvms(trial.bench().programs())) {
                    traces.add(runAlone(search, plans.get(traces.size()), own, CaseOutcome.NOT_REPRODUCED));
                }
                notReproduced++;
            }
        }
        return traces;
    }

    /** Returns the traces of the cases before the first one that did not pass. */
    private List<Trace> runUntilFailure(Search search, List<Plan> plans) throws Exception {
        List<Trace> traces = new ArrayList<>();
        int total = tried.size() + plans.size();

        int divisor = notReproduced > 0 ? 1 : SHORT_TIMEOUT_DIVISOR;
        try (CaseBatch batch = Optional.ofNullable(startedEarly.remove(search))
                .orElseGet(() -> start(search, plans, shared, divisor, Scheduling.WITH_OTHERS))) {
            while (traces.size() < plans.size()) {
                trial.bench().phase(Message.of("{0}: case {1} of {2}", search.phase, tried.size() + 1, total));
                CaseResult result = batch.result(traces.size());
                if (result.error().orElse(null) instanceof NotRunnableException notDefined) {
                    throw notDefined;
                }
                if (!result.passed()) {
                    LoggerFactory.getLogger(SearchRunner.class)
                            .warn(
                                    "Repeating the case {} of \"{}\", which ended with {}.",
                                    result.trace().plan().id(),
                                    search.phase,
                                    result.failure()
                                            .<Object>map(events -> events.get(events.size() - 1))
                                            .orElse(result.error()));
                    break;
                }
                traces.add(count(result, result.reached() ? CaseOutcome.PASSED : CaseOutcome.NOT_REACHED));
            }
        }
        return traces;
    }

    /** Ends the trial unless the case passes. */
    private Trace runAlone(Search search, Plan plan, CaseJvms jvms, CaseOutcome ifPassed) throws Exception {
        Instant began = trial.bench().clock().instant();
        CaseResult result;
        try (CaseBatch batch = start(search, List.of(plan), jvms, 1, Scheduling.ALONE)) {
            result = batch.result(0);
        }
        if (!result.passed() || ifPassed == CaseOutcome.PASSED) {
            trial.output().replaceCase(result.output().events());
        }
        if (result.error().isPresent()) {
            throw result.error().get();
        }
        Trace trace = count(result, result.passed() ? ifPassed : CaseOutcome.FAILED);
        result.failure().ifPresent(events -> {
            trial.bench().note(new Event.Searched(began, tried));
            recordFailure(result.output().withSources(events));
            trial.bench().note(result.writes().apply(events));
            result.check().ifPresent(check -> trial.note(Phases.CHARGED, check));
        });
        trial.continueIf(result.passed());
        return trace;
    }

    private void recordFailure(List<Event> events) {
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            if (index < MAX_EVENTS / 2
                    || index >= events.size() - MAX_EVENTS / 2
                    || event instanceof Event.Intervened
                    || event instanceof Event.Inflicted) {
                trial.bench().note(event);
            }
        }
    }

    private Trace count(CaseResult result, CaseOutcome outcome) {
        tried.add(new Event.SearchedCase(result.trace().plan().id(), outcome));
        if (result.trace().plan().injections().isEmpty()) {
            undisturbedRequests += result.requests();
        }
        return result.trace();
    }

    /** A program whose cases keep disturbing each other, for example through a fixed path, gets fewer at a time. */
    private CaseBatch start(Search search, List<Plan> plans, CaseJvms jvms, int timeoutDivisor, Scheduling scheduling) {
        int firstSerial = trial.reserveCaseNumbers(plans.size());
        int parallelism = Math.max(1, search.parallelism / Math.max(1, notReproduced * notReproduced));
        return CaseBatch.start(
                plans,
                parallelism,
                (index, cancelled) -> Case.run(
                        trial,
                        new Case.Setting(
                                plans.get(index),
                                firstSerial + index,
                                jvms,
                                timeoutDivisor,
                                scheduling == Scheduling.ALONE,
                                cancelled),
                        search.scenarios.get(plans.get(index).scenario())));
    }

    @Override
    public void close() {
        startedEarly.values().forEach(CaseBatch::close);
        shared.close();
    }
}
