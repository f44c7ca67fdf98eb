package quorumbook.repl.attempt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.repl.input.ShellCommand;

/** Everything typed in an attempt, oldest first, with what was typed to the programs that the lines ran. */
public final class TypedLines {
    private final List<Typed> lines = new ArrayList<>();
    private final List<Fact> beforeNext = new ArrayList<>();
    private Map<NodeId, Endpoint> addresses = Map.of();

    /** Whether the running input is the last line. Many inputs are not recorded. */
    private boolean isRunning;

    void add(String text) {
        lines.add(new Typed(text, beforeNext));
        beforeNext.clear();
        isRunning = true;
    }

    /** For a session that never runs, and only writes the submission of a stored attempt. */
    public void addStored(List<Typed> stored) {
        lines.addAll(stored);
    }

    /** What the last line has run was given that by the learner: whoever runs it again has to give it too. */
    public void toProgram(List<String> input) {
        if (isRunning && !input.isEmpty()) {
            replaceLast(line -> line.withText(ShellCommand.typed(line.text(), input)));
        }
    }

    /** The last line has read a file that the grader will not have, so it becomes this command with those lines. */
    public void inlineInput(String command, List<String> input) {
        if (isRunning && ShellCommand.fits(command, input)) {
            replaceLast(line -> line.withText(ShellCommand.typed(command, input)));
        }
    }

    /** The running input had no effect, so it does not belong in a submission. What happened before it still does. */
    public void dropRunning() {
        if (isRunning) {
            lines.remove(lines.size() - 1).facts().stream()
                    .filter(fact -> fact instanceof Fact.AfterExpiry || fact instanceof Fact.AfterRepair)
                    .forEach(beforeNext::add);
            isRunning = false;
        }
    }

    /** Adds a fact about the running input, if that is recorded. */
    public void note(Fact fact) {
        if (isRunning) {
            replaceLast(line -> line.with(fact));
        }
    }

    void noteBeforeNext(Fact fact) {
        beforeNext.add(fact);
    }

    boolean isRunning() {
        return isRunning;
    }

    void inputEnded() {
        isRunning = false;
    }

    void noteAddresses(Cluster cluster) {
        if (addresses.isEmpty()) {
            addresses = cluster.spec().nodes().stream()
                    .map(NodeSpec::id)
                    .collect(Collectors.toUnmodifiableMap(node -> node, cluster::client));
        }
    }

    /** Where the lines reached the servers. They are still known when the servers have ended. */
    public Map<NodeId, Endpoint> addresses() {
        return addresses;
    }

    private void replaceLast(UnaryOperator<Typed> change) {
        int last = lines.size() - 1;
        lines.set(last, change.apply(lines.get(last)));
    }

    public List<Typed> all() {
        return List.copyOf(lines);
    }
}
