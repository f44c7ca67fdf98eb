package quorumbook.labs.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.github.dockerjava.api.model.Container;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Attempt;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Faults;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.zookeeper.tree.Tree;

/** Docker stops answering, or somebody else removes a server, in the middle of an exercise. */
class LabWithoutEngineIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path state;

    private ContainerBackend backend;

    @BeforeEach
    void needsAnEngine() {
        backend = Engines.required();
    }

    /** An engine that ends takes its containers along. */
    @Test
    void theLearnerIsNotBlamedForAnEngineThatIsGoneAndTheNextStartRemovesWhatIsLeft() throws Exception {
        try (EngineRelay relay = EngineRelay.open(state.resolve("docker.sock"));
                Run run = Run.begin(state)) {
            try (Cluster cluster = behind(relay)
                            .bringUp(Ensemble.standalone(), run, PATIENCE, Progress.silent(), launched -> {});
                    Attempt attempt = Attempt.begin(new Tree(), cluster, 7)) {
                assertThat(attempt.check().judged().get(0).verdict()).isInstanceOf(Verdict.Pass.class);
                List<Event> before = attempt.history().events();
                relay.cut();
                killServer(run);

                Report report = assertTimeoutPreemptively(SOON, attempt::check);
                assertThat(report.judged())
                        .isNotEmpty()
                        .allSatisfy(judged -> assertThat(judged.verdict())
                                .isInstanceOfSatisfying(
                                        Verdict.Unknown.class,
                                        unknown -> assertThat(unknown.why())
                                                .contains("The Docker engine does not answer", "Start it again")));
                assertThat(report.history().events())
                        .as("what was done until then is kept")
                        .startsWith(before.toArray(Event[]::new));
                assertThatThrownBy(() -> cluster.kill(NodeId.zk(1)))
                        .isInstanceOf(ClusterException.class)
                        .hasMessageContaining("The Docker engine does not answer");
            }
        }
        try (Run next = Run.begin(state)) {
            List<String> swept = backend.sweep(next);
            assertThat(swept).isNotEmpty();
            assertThat(backend.sweep(next))
                    .as("nothing is left for a second sweep")
                    .isEmpty();
        }
    }

    /** Kills a server, and loses the engine while it is down. */
    private record LosingTheEngine(EngineRelay relay) implements Lab {
        @Override
        public LabId id() {
            return LabId.of("zookeeper/losing-the-engine");
        }

        @Override
        public ClusterSpec cluster() {
            return Ensemble.standalone();
        }

        @Override
        public Given given(long seed) {
            return Given.from(seed).done();
        }

        @Override
        public History trial(Bench bench) throws Exception {
            return Faults.during(new Fault.Crash(NodeId.zk(1)), bench.cluster(), bench.journal(), () -> {
                relay.cut();
                return bench.history();
            });
        }

        @Override
        public List<Check> checks() {
            return List.of(Check.check("is-over", "the fault is over", history -> Verdict.pass("it is over")));
        }
    }

    @Test
    void anEngineThatGoesWhileAFaultLastsLeavesNoVerdictAndTheFaultIsNoted() throws Exception {
        try (EngineRelay relay = EngineRelay.open(state.resolve("docker.sock"));
                Run run = Run.begin(state);
                Cluster cluster =
                        behind(relay).bringUp(Ensemble.standalone(), run, PATIENCE, Progress.silent(), launched -> {});
                Attempt attempt = Attempt.begin(new LosingTheEngine(relay), cluster, 7)) {
            Report report = assertTimeoutPreemptively(SOON, attempt::check);

            assertThat(report.judged().get(0).verdict())
                    .isInstanceOfSatisfying(
                            Verdict.Unknown.class,
                            unknown -> assertThat(unknown.why()).contains("The Docker engine does not answer"));
            assertThat(attempt.history().all(Event.Inflicted.class)).hasSize(1);
            assertThat(attempt.history().all(Event.Unproved.class)).hasSize(1);
        }
        try (Run next = Run.begin(state)) {
            assertThat(backend.sweep(next)).isNotEmpty();
        }
    }

    private static ContainerBackend behind(EngineRelay relay) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("DOCKER_HOST", "unix://" + relay.socket());
        return new ContainerBackend(environment);
    }

    /** By the engine of this machine, behind the back of whoever brought the server up. */
    private static void killServer(Run run) {
        List<String> killed = Engine.connect(EngineAddress.find(System.getenv()))
                .call("killing", docker -> {
                    List<String> servers = docker
                            .listContainersCmd()
                            .withFilter("label", List.of(Labels.RUN + "=" + run.id()))
                            .exec()
                            .stream()
                            .filter(container ->
                                    List.of(container.getNames()).toString().contains("zk1"))
                            .map(Container::getId)
                            .toList();
                    servers.forEach(server -> docker.killContainerCmd(server).exec());
                    return servers;
                });
        assertThat(killed).as("the containers of zk1").hasSize(1);
    }

    @Test
    void aContainerKilledBehindOurBackIsNotChargedAndCanBeStartedAgain() throws Exception {
        try (Run run = Run.begin(state);
                Cluster cluster =
                        backend.bringUp(Ensemble.standalone(), run, PATIENCE, Progress.silent(), launched -> {});
                Attempt attempt = Attempt.begin(new Tree(), cluster, 7)) {
            killServer(run);
            assertThat(Eventually.holds(SOON, () -> cluster.condition(NodeId.zk(1)) == Condition.DIED))
                    .isTrue();

            Report without = attempt.check();
            assertThat(without.judged())
                    .allSatisfy(judged -> assertThat(judged.verdict()).isInstanceOf(Verdict.Unknown.class));
            assertThat(without.judged().get(0).verdict().toString()).contains("/start zk1");

            cluster.start(NodeId.zk(1));
            cluster.awaitReady(PATIENCE, Progress.silent());
            assertThat(attempt.check().judged().get(0).verdict()).isInstanceOf(Verdict.Pass.class);
        }
    }
}
