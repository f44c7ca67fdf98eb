package quorumbook.labs.zookeeper.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Judging;

/** What is read of a folder in which somebody has installed servers. */
class InstalledFilesTest {
    private final Given given = new Install().given(7);

    @Test
    void findsWhatIsAskedForAmongManyOtherFiles(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("zk3/data"));
        Files.writeString(folder.resolve("zk3/data/myid"), "3");
        Files.createDirectories(folder.resolve("docs"));
        for (int file = 0; file < 100; file++) {
            Files.writeString(folder.resolve("docs/page-" + file), "");
        }

        History seen = new History(
                given, InstalledFiles.inspect(InstalledFiles.readFilesBelow(folder), folder, Clock.systemUTC()));

        assertThat(InstalledFiles.FILE.of("zk3/data/myid").in(seen)).hasValue("3");
    }

    @Test
    void readsBehindALinkWhatAServerReadsThere(@TempDir Path folder) throws IOException {
        Path disk = Files.createDirectories(folder.resolve("disk/one"));
        Files.writeString(disk.resolve("myid"), "1");
        Files.createDirectories(folder.resolve("zk1"));
        Files.createSymbolicLink(folder.resolve("zk1/data"), disk);
        Files.writeString(folder.resolve("common.cfg"), "tickTime=500");
        Files.createSymbolicLink(folder.resolve("zk1/zoo.cfg"), Path.of("../common.cfg"));

        History seen = new History(given, InstalledFiles.inspect(folder, Clock.systemUTC()));

        assertThat(InstalledFiles.FILE.of("zk1/data/myid").in(seen)).hasValue("1");
        assertThat(InstalledFiles.FILE.of("zk1/zoo.cfg").in(seen)).hasValue("tickTime=500");
        assertThat(InstalledFiles.LINK_TO_OUTSIDE
                        .of("zk1/" + InstalledFiles.MYID)
                        .in(seen))
                .isEmpty();
    }

    @Test
    void readsNothingBehindALinkThatLeadsOutAndSaysSo(@TempDir Path temporary) throws IOException {
        Path folder = Files.createDirectories(temporary.resolve("install-7"));
        Path secret = Files.createDirectories(temporary.resolve("install-7-secret"));
        Files.writeString(secret.resolve("myid"), "secret");
        Files.createDirectories(folder.resolve("zk1"));
        Files.createSymbolicLink(folder.resolve("zk1/data"), secret);
        Files.createSymbolicLink(folder.resolve("zk1/zoo.cfg"), secret.resolve("myid"));
        Files.createSymbolicLink(folder.resolve("zk2"), secret);

        History seen = new History(given, InstalledFiles.inspect(folder, Clock.systemUTC()));

        assertThat(seen.events().toString()).doesNotContain("secret");
        assertThat(judged("myid-tells-who", seen)).asString().contains("zk1/data/myid", "link");
        assertThat(judged("files-name-their-places", seen)).asString().contains("zk1/zoo.cfg", "link");
        assertThat(FileChecks.mayBeStarted(seen)).isFalse();
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new Install(), check, history);
    }
}
