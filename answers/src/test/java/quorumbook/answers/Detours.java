package quorumbook.answers;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import quorumbook.labs.Attempt;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.GivenValues;
import quorumbook.repl.input.Language;

/** Types an answer as a person might. A seed decides which detours come before which line. */
final class Detours {
    private static final Duration WATCHING = Duration.ofSeconds(15);

    private final TypingLearner learner;
    private final Random random;
    private final List<String> taken = new ArrayList<>();

    Detours(TypingLearner learner, Random random) {
        this.learner = learner;
        this.random = random;
    }

    /** Returns the names of the detours. */
    List<String> type(String answer) throws Exception {
        List<String> inputs = learner.inputs(answer);
        int check = random.nextInt(inputs.size());
        int stop = random.nextInt(inputs.size());
        // In one attempt of three. Before the first line there would be nothing to restore.
        int leave = 1 + random.nextInt(3 * inputs.size());
        for (int index = 0; index < inputs.size(); index++) {
            if (takes("early check", index == check)) {
                learner.check();
            }
            if (takes("Ctrl-C", index == stop)) {
                stopSomething();
            }
            typeWithDetours(inputs.get(index));
            if (takes("restore", index + 1 == leave)) {
                learner.leaveAndRestore();
            }
        }
        return taken.stream().distinct().sorted().toList();
    }

    private boolean takes(String detour, boolean isTaken) {
        if (isTaken) {
            taken.add(detour);
        }
        return isTaken;
    }

    private void typeWithDetours(String input) throws Exception {
        Language language = Language.of(input);
        if (takes("typo", random.nextInt(4) == 0)) {
            learner.type(
                    language == Language.JAVA
                            ? "int typo = \"text\";"
                            : input.replaceFirst("(?s)(.{4})(\\w).*", "$1$2x$2"));
        }
        if (input.equals("/await") && random.nextBoolean() && takes("watching", watchesServersSettle())) {
            return;
        }
        boolean isTool = language == Language.ZK || language == Language.KAFKA;
        learner.type(isTool ? withAddress(withValuesFromScreen(input)) : input);
    }

    private boolean watchesServersSettle() throws InterruptedException {
        Attempt attempt = learner.session().attempt();
        return Eventually.holds(
                WATCHING,
                () -> learner.session().hasClusterSettled() && attempt.lab().isAtRest(attempt.bench()));
    }

    private String withValuesFromScreen(String line) {
        AttemptSession session = learner.session();
        String first = line.lines().findFirst().orElseThrow();
        Optional<String> name = session.given().values().keySet().stream()
                .filter(each -> first.matches(".*\\$" + each + "\\b.*"))
                .findFirst();
        if (takes("scratch variable", name.isPresent() && random.nextBoolean())) {
            learner.type("given(1)");
            learner.type("String copied = " + learner.evaluate("given(\"" + name.orElseThrow() + "\")") + ";");
            return line.replaceFirst("\\$" + name.orElseThrow() + "\\b", Matcher.quoteReplacement("${copied}"));
        }
        return takes("literal value", line.contains("$"))
                ? GivenValues.expand(line, session.given().values())
                : line;
    }

    /** A session of its own would lose watches and ephemeral znodes, and add transactions to an election. */
    private String withAddress(String line) throws InterruptedException {
        AttemptSession session = learner.session();
        boolean isZk = Language.of(line) == Language.ZK;
        boolean mayUseOtherSession = line.matches("zk (create|set|setAcl|delete|deleteall) (?!.*-e ).*")
                && session.attempt().history().all(Event.Done.class).isEmpty();
        Optional<Endpoint> address = servingAddress(isZk ? NodeId.Kind.ZK : NodeId.Kind.KAFKA);
        if (!takes("address", address.isPresent() && (mayUseOtherSession || !isZk) && random.nextInt(3) > 0)) {
            return line;
        }
        return line.replaceFirst(" ", (isZk ? " -server " : " --bootstrap-server ") + address.orElseThrow() + " ");
    }

    private Optional<Endpoint> servingAddress(NodeId.Kind kind) throws InterruptedException {
        List<NodeId> serving = new ArrayList<>(learner.session().observation().stream()
                .flatMap(seen -> seen.servers().stream())
                .filter(server -> !List.of(Role.DOWN, Role.SILENT, Role.LOOKING).contains(server.role()))
                .map(ServerSight::node)
                .filter(node -> node.kind() == kind)
                .toList());
        Collections.shuffle(serving, new Random(random.nextLong()));
        return serving.stream().findFirst().map(learner.session().attempt().cluster()::client);
    }

    private void stopSomething() throws Exception {
        if (learner.session().attempt().cluster().bootstrapServers().isEmpty() || random.nextInt(3) > 0) {
            learner.stopEndlessJava();
            return;
        }
        taken.add("Ctrl-C of a tool");
        // A port that no broker has.
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            silent.setSoTimeout(100);
            learner.typeAndStop("kafka-topics --list --bootstrap-server 127.0.0.1:" + silent.getLocalPort(), () -> {
                silent.accept().close();
                return true;
            });
        }
    }
}
