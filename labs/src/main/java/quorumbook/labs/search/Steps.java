package quorumbook.labs.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.search.Counterexample.Kind;
import quorumbook.labs.search.Counterexample.Step;

/** Turns the events of a case into the steps of a {@link Counterexample}. */
public final class Steps {
    private final List<Step> steps = new ArrayList<>();
    private int requests;

    private Steps() {}

    public static List<Step> of(List<Event> events) {
        Steps all = new Steps();
        for (Event event : events) {
            all.addIfOfProgram(event);
            all.addIfOfLab(event);
        }
        return all.steps;
    }

    private void addIfOfProgram(Event event) {
        if (event instanceof Event.Requested request) {
            steps.add(new Step(
                    Kind.REQUEST, ++requests, request.worker(), request.describe(), request.reply(), request.source()));
        } else if (event instanceof Event.Notified watch) {
            add(Kind.PROGRAM, watch.worker(), Sentence.of("watch event {0} {1}", watch.type(), watch.path()));
        } else if (event instanceof Event.Reported report) {
            add(
                    Kind.PROGRAM,
                    report.worker(),
                    Sentence.of(
                            report.value().isEmpty() ? "report(\"{0}\")" : "report(\"{0}\", {1})",
                            report.what(),
                            report.value()));
        } else if (event instanceof Event.Called call) {
            add(Kind.PROGRAM, call.worker(), Sentence.of(template(call), call.method(), call.value()));
        }
    }

    private static String template(Event.Called call) {
        return switch (call.end()) {
            case RETURNED -> call.value().isEmpty() ? "{0} returned" : "{0} returned {1}";
            case THREW -> "{0} threw {1}";
            case EXITED -> "the JVM {1}";
            case TIMED_OUT -> "{0} did not return";
        };
    }

    private void addIfOfLab(Event event) {
        if (event instanceof Event.Intervened lab) {
            add(lab.cause() == Event.Intervention.SCENARIO ? Kind.SCENARIO : Kind.DISTURBANCE, "", lab.what());
        }
    }

    private void add(Kind kind, String worker, Sentence text) {
        steps.add(new Step(kind, 0, worker, text.toString().strip(), "", Optional.empty()));
    }
}
