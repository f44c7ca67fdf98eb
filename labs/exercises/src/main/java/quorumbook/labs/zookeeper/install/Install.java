package quorumbook.labs.zookeeper.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;

/** The learner writes zoo.cfg and myid for three servers. If the files have the required values, servers are started from them. */
public final class Install extends Exercise {

    public Install() {
        super(named("zookeeper/install")
                .setUp(bench -> new InstallFolder(new InstallPlan(bench.given())).prepare())
                .inspect(Install::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, "server-lines-are-one-list", "files-name-their-places")
                .shares(4, "myid-tells-who")
                .shares(3, "settings-are-those-of-the-table")
                .independent("server-lines-are-one-list", "myid-tells-who", "settings-are-those-of-the-table"));
    }

    @Override
    public ClusterSpec cluster() {
        return cluster(given(0));
    }

    @Override
    public ClusterSpec cluster(Given given) {
        return new InstallPlan(given).clusterSpec();
    }

    @Override
    public Given given(long seed) {
        return InstallPlan.draw(seed);
    }

    @Override
    public boolean isForOneDraw() {
        return true;
    }

    @Override
    public Map<String, String> files(Bench bench) {
        return InstalledFiles.requiredFiles(Path.of(new InstallPlan(bench.given()).folder()));
    }

    @Override
    public void supply(Bench bench, NodeId server) {
        UntrustedFiles.of(bench).ifPresent(files -> files.writeFilesOf(server));
    }

    @Override
    public void clear(Bench bench) throws IOException {
        InstallRun.killServers(bench);
        new InstallFolder(new InstallPlan(bench.given())).clear();
    }

    private static List<Event> inspect(Bench bench) throws InterruptedException {
        List<Event> events = new ArrayList<>(InstalledFiles.inspect(bench));
        if (FileChecks.mayBeStarted(bench.historyWith(events))) {
            events.addAll(InstallRun.on(bench));
        }
        return events;
    }

    @Override
    public List<Check> checks() {
        String files = "files-name-their-places";
        return List.of(
                check(
                                files,
                                "each server has its zoo.cfg, with the folders and the client port of the table",
                                FileChecks::foldersAndClientPorts)
                        .onFailure("A zoo.cfg is missing, or has a wrong folder, client address or client port."),
                check(
                                "server-lines-are-one-list",
                                "all three files have one list of servers, with the ports of the table",
                                FileChecks::serverLines)
                        .onFailure("The server lines of a zoo.cfg are missing or wrong.")
                        .after(files),
                check("myid-tells-who", "each server finds its number in its own dataDir", FileChecks::myid)
                        .onFailure("A server cannot read its own number from myid.")
                        .after(files),
                check(
                                "settings-are-those-of-the-table",
                                "all three servers have the tick and the limits of the table",
                                FileChecks::settings)
                        .onFailure("A server's tick or limits differ from the table.")
                        .after(files),
                check(
                                "one-leads-and-two-follow",
                                "started from your files, one server leads and two follow, also after a restart",
                                e -> RunChecks.of(e).oneLeadsAndTwoFollow())
                        .onFailure("The servers did not form an ensemble of one leader and two followers.")
                        .onFailure(
                                "what was written before the restart is there after it",
                                "The ensemble lost a write in the restart."),
                check(
                                "log-and-snapshots-lie-apart",
                                "the transaction log is in dataLogDir, the snapshots in dataDir",
                                e -> RunChecks.of(e).logAndSnapshotsAreApart())
                        .onFailure("A server's transaction log or snapshots are not in the required folder."),
                check(
                                "ensemble-has-three-voters",
                                "every server says that the ensemble has three voters",
                                e -> RunChecks.of(e).hasThreeVoters())
                        .onFailure("A server does not list exactly the three voters."));
    }
}
