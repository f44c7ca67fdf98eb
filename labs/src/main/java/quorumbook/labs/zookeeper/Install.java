package quorumbook.labs.zookeeper;

import static quorumbook.labs.Check.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;

/**
 * Three servers that the learner installs: the configuration files and {@code myid} are theirs, in a folder of theirs. The
 * trial reads the files, and starts real servers from them if they say what the lesson's table says.
 */
public final class Install implements Lab {
    static final String FILES = "files-name-their-places";
    static final String LINES = "server-lines-are-one-list";
    static final String MYID = "myid-tells-who";
    static final String SETTINGS = "settings-are-those-of-the-table";

    @Override
    public LabId id() {
        return LabId.of("zookeeper/install");
    }

    @Override
    public ClusterSpec cluster() {
        return cluster(given(0));
    }

    @Override
    public ClusterSpec cluster(Given given) {
        return new Plan(given).shape();
    }

    @Override
    public Given given(long seed) {
        return Plan.draw(seed);
    }

    @Override
    public boolean isForOneDraw() {
        return true;
    }

    @Override
    public Map<String, String> files(Bench bench) {
        return InstalledFiles.asked(Path.of(new Plan(bench.given()).folder()));
    }

    @Override
    public void prepare(Bench bench) {
        new InstallFolder(new Plan(bench.given())).prepare();
    }

    @Override
    public void supply(Bench bench, NodeId server) {
        StrangersFiles.of(bench).ifPresent(files -> files.lay(server));
    }

    @Override
    public void clear(Bench bench) throws IOException {
        InstallRun.end(bench);
        new InstallFolder(new Plan(bench.given())).clear();
    }

    @Override
    public History trial(Bench bench) throws InterruptedException {
        History files = bench.historyWith(InstalledFiles.look(bench));
        if (!InstallJudge.mayBeStarted(files)) {
            return files;
        }
        return new History(
                files.given(),
                Stream.concat(files.events().stream(), InstallRun.on(bench).stream())
                        .toList());
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        FILES,
                        "each server has its zoo.cfg, with the folders and the client port of the table",
                        InstallJudge::filesNameTheirPlaces),
                check(
                                LINES,
                                "all three files have one list of servers, with the ports of the table",
                                InstallJudge::serverLinesAreOneList)
                        .after(FILES),
                check(MYID, "each server finds its number in its own dataDir", InstallJudge::myidTellsWho)
                        .after(FILES),
                check(
                                SETTINGS,
                                "all three servers have the tick and the limits of the table",
                                InstallJudge::settingsAreThoseOfTheTable)
                        .after(FILES),
                check(
                        "one-leads-and-two-follow",
                        "started from your files, one server leads and two follow, and so after a restart",
                        InstallOutcome::oneLeadsAndTwoFollow),
                check(
                        "log-and-snapshots-lie-apart",
                        "the transaction log lies in dataLogDir, the snapshots in dataDir",
                        InstallOutcome::logAndSnapshotsLieApart),
                check(
                        "ensemble-has-three-voters",
                        "every server says that the ensemble has three voters",
                        InstallOutcome::ensembleHasThreeVoters));
    }
}
