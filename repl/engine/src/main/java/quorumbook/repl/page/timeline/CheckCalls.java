package quorumbook.repl.page.timeline;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.ClientCall;
import quorumbook.repl.input.ParsedMembers;

/** The calls of the learner's methods that led to a failure, as a unit test would have them. */
final class CheckCalls {
    private static final int MAX_METHODS = 2;
    private static final int MAX_ARGUMENT = 60;
    private static final Pattern COLLECTION = Pattern.compile("(?:new )?java\\.util\\.(?:Map|List|Set|ArrayList)\\b.*");

    private final History phase;
    private final Event failure;
    private final List<Event.CallStarted> calls;

    /** @param phase the events and diagnostics of the failed phase, up to the failure */
    CheckCalls(History phase, Event failure) {
        this.phase = phase;
        this.failure = failure;
        this.calls = phase.all(Event.CallStarted.class);
    }

    /** The last call of each method, the latest first. Names are shortened as in the steps, unless the program has used another. */
    List<String> lines() {
        Optional<String> example = exampleInPlaceOfArgument();
        boolean hasSeveralWorkers =
                calls.stream().map(Event.CallStarted::worker).distinct().count() > 1;
        List<String> lines = new ArrayList<>();
        for (Event.CallStarted each : lastCalls()) {
            String call = example.isPresent() ? text(each) : ExampleText.brief(text(each));
            lines.add(hasSeveralWorkers ? Message.of("{0}: {1}", OutputText.worker(each.worker()), call) : call);
        }
        example.ifPresent(name -> lines.set(
                0,
                Message.of(
                        "{0}, but your code used {1} from the lesson. Use the method's parameter instead.",
                        lines.get(0), name)));
        return lines;
    }

    private List<Event.CallStarted> lastCalls() {
        List<Event.CallStarted> ordered = new ArrayList<>(calls);
        Collections.reverse(ordered);
        ordered.sort(Comparator.comparing(each -> !isOfFailedWorker(each)));
        Set<String> methods = new HashSet<>();
        return ordered.stream()
                .filter(each -> methods.add(each.method()))
                .limit(MAX_METHODS)
                .toList();
    }

    private boolean isOfFailedWorker(Event.CallStarted call) {
        return (failure instanceof Event.Called end && end.worker().equals(call.worker()))
                || (failure instanceof Event.Awaited wait && wait.worker().equals(call.worker()));
    }

    /** A check names its paths and topics after those of the lesson, with a suffix. */
    private Optional<String> exampleInPlaceOfArgument() {
        List<String> passed = calls.stream().map(Event.CallStarted::java).toList();
        List<String> used = Stream.of(
                        phase.all(Event.Requested.class).stream().map(Event.Requested::path),
                        phase.all(Event.ClientCalled.class).stream()
                                .map(each -> each.call().details()),
                        phase.all(Event.ClientCalled.class).stream()
                                .flatMap(each -> each.call().records().stream())
                                .map(ClientCall.Item::topic))
                .flatMap(names -> names)
                .toList();
        return phase.given().values().values().stream()
                .filter(name -> passed.stream().anyMatch(java -> java.contains('"' + name + '-')))
                .filter(name -> isNamedIn(used, name) && !isNamedIn(passed, name))
                .findFirst();
    }

    private static boolean isNamedIn(List<String> texts, String name) {
        return texts.stream()
                .anyMatch(Pattern.compile(Pattern.quote(name) + "(?![\\w-])").asPredicate());
    }

    /** Without the code that the check has put around the call. */
    static String text(Event.CallStarted call) {
        String block = "{ Object result = () -> " + call.java() + "\n;}";
        // Not the get of an Optional or the read of a stream.
        int offset = Pattern.compile("(?<![\\w.])" + Pattern.quote(call.method() + "("))
                .matcher(block)
                .results()
                .mapToInt(MatchResult::start)
                .max()
                .orElse(0);
        String arguments = ParsedMembers.of(block).around(offset).stream()
                .filter(MethodInvocationTree.class::isInstance)
                .map(tree -> ((MethodInvocationTree) tree).getArguments())
                .findFirst()
                .map(all -> all.stream().map(CheckCalls::argument).collect(Collectors.joining(", ")))
                .orElse("…");
        return call.method() + "(" + arguments + ")";
    }

    /** The code of a handler or of a data source would mean nothing to the learner. */
    private static String argument(Tree tree) {
        if (tree instanceof LiteralTree literal && literal.getValue() instanceof String text) {
            return '"' + OutputText.cut(text, MAX_ARGUMENT) + '"';
        }
        boolean isData = tree instanceof LiteralTree
                || COLLECTION.matcher(tree.toString()).matches();
        return isData
                ? OutputText.cut(tree.toString().replace("java.util.", "").replaceAll(" {2,}", "…"), MAX_ARGUMENT)
                : "…";
    }
}
