package quorumbook.repl.grading.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.PortClaim;
import quorumbook.repl.grading.run.GradeProcess;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.net.tls.ServerIdentity;

/** {@code grade --queue embedded} and its workers, as a teacher starts them. */
class EmbeddedQueueIT {
    @TempDir
    private Path folder;

    private final PortClaim port = PortClaim.onFreePort(new Random());
    private final String address = "127.0.0.1:" + port.port();
    private Room room;

    @BeforeEach
    void handIn() throws IOException {
        room = new Room(folder);
        room.handInClass();
    }

    @AfterEach
    void endAll() throws Exception {
        port.close();
        room.close();
    }

    @Test
    void jobsWaitForTheFirstWorkerAndGiveTheFolderOfALocalRun() throws Exception {
        room.openGate();
        GradeProcess grade = gradeUntilPublished("--format", "csv,junit");
        assertThat(grade.said())
                .contains("quorumbook worker --queue " + address + " --command-config " + room.workerFile());
        worker("--trust");
        room.awaitExit(grade, 0);
        room.assertClassIsGraded();

        Path local = folder.resolve("local");
        room.awaitExit(room.gradeInto(local, "--trust", "--jobs", "1", "--format", "csv,junit"), 0);
        assertThat(files(room.out())).isEqualTo(files(local));
        assertThat(room.out().resolve("verdicts.csv")).hasSameTextualContentAs(local.resolve("verdicts.csv"));

        // Neither kind of run finds anything left to judge.
        room.awaitExit(room.grade("--trust"), 0);
        room.awaitExit(grade(), 0);
        room.assertClassIsGraded();
    }

    @Test
    void workersOutliveAKilledCoordinatorAndAKilledBroker() throws Exception {
        GradeProcess killed = gradeUntilPublished();
        worker("--trust");
        room.await(() -> room.starts() == 1);
        List<ProcessHandle> broker = killed.process().children().toList();
        killed.process().destroyForcibly().waitFor();
        room.await(() -> broker.stream().noneMatch(ProcessHandle::isAlive));

        GradeProcess resumed = grade();
        room.await(() -> room.starts() == 2);
        resumed.process().children().forEach(ProcessHandle::destroyForcibly);
        room.await(() -> room.starts() == 3);
        room.openGate();

        room.awaitExit(resumed, 0);
        room.assertClassIsGraded();
        assertThat(resumed.said()).contains("The embedded broker has died");
    }

    @Test
    void onlyTheGeneratedFileAdmitsAWorkerAndOnlyToItsJob() throws Exception {
        gradeUntilPublished();
        String settings = Files.readString(room.workerFile());
        assertThat(Files.getPosixFilePermissions(room.workerFile()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        Path wrongPassword = Files.writeString(
                folder.resolve("password.properties"), settings.replace("password=\"", "password=\"x"));
        assertRefused(
                room.worker(address, "--trust", "--command-config", wrongPassword.toString()), "Check the credentials");
        assertRefused(
                room.gradeInto(
                        folder.resolve("other"), "--queue", address, "--command-config", wrongPassword.toString()),
                "Check the credentials");
        String foreign = ServerIdentity.loadOrCreate(folder.resolve("foreign.p12"), "password")
                .certificatePem()
                .replace('\n', ' ');
        Path wrongCertificate = Files.writeString(
                folder.resolve("certificate.properties"), settings + "ssl.truststore.certificates=" + foreign + "\n");
        assertRefused(
                room.worker(address, "--trust", "--command-config", wrongCertificate.toString()),
                "Check the ssl settings");
        assertRefused(
                room.gradeInto(
                        folder.resolve("other"),
                        "--queue",
                        address,
                        "--command-config",
                        room.workerFile().toString()),
                "permissions");
        room.awaitWords(room.worker(address, "--trust"), "give --command-config FILE");

        try (QueueAdmin asWorker = new QueueAdmin(new QueueConnection(
                address, CommandConfig.read(room.workerFile()).settings()))) {
            RunTopics run = asWorker.runs().get(0);
            assertThatThrownBy(() -> asWorker.delete(run)).isInstanceOf(TopicAuthorizationException.class);
            assertThat(asWorker.unfinished(run)).isEqualTo(4);
        }
    }

    @Test
    void theCoordinatorsTrustLeavesAWorkerItsSandboxWhichCannotReachTheQueue() throws Exception {
        GradeProcess.assumeSandbox();
        Folders.delete(folder.resolve("class"));
        room.handIn("ana", "answer", "");
        room.handIn("ben", "answer", """
            try (var socket = new java.net.Socket("127.0.0.1", %d)) { System.out.println("queue " + "reached"); } catch (Exception e) { System.out.println("queue " + "closed"); }
            System.out.println("file " + Files.exists(Path.of("%s")));
            """.formatted(port.port(), room.workerFile()));
        GradeProcess grade = gradeUntilPublished("--trust");
        worker();
        room.awaitExit(grade, 0);

        try (Store store = Store.open(room.out())) {
            assertThat(store.all())
                    .extracting(result ->
                            result.verdict() + " in " + result.engine().sandbox())
                    .containsExactly("PASS in container", "PASS in container");
            assertThat(store.all().get(1).output()).contains("queue closed", "file false");
        }
    }

    @Test
    void aPortInUseIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(port.port(), 1, InetAddress.getByName("127.0.0.1"))) {
            assertRefused(grade(), "cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
    }

    private void assertRefused(GradeProcess process, String advice) throws IOException, InterruptedException {
        room.awaitExit(process, 4);
        assertThat(process.said()).contains(advice);
    }

    private GradeProcess grade(String... options) throws IOException {
        return room.grade(Stream.concat(
                        Stream.of("--queue", "embedded", "--port", Integer.toString(port.port())), Stream.of(options))
                .toArray(String[]::new));
    }

    private GradeProcess gradeUntilPublished(String... options) throws IOException, InterruptedException {
        GradeProcess grade = grade(options);
        room.awaitWords(grade, "waiting for workers");
        return grade;
    }

    private GradeProcess worker(String... options) throws IOException {
        return room.worker(
                address,
                Stream.concat(Stream.of("--command-config", room.workerFile().toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** With each attempt's random id left out. */
    private static List<String> files(Path out) throws IOException {
        try (Stream<Path> all = Files.walk(out)) {
            return all.map(file ->
                            out.relativize(file).toString().replaceAll("\\p{XDigit}{8}-[\\p{XDigit}-]{27}", "ID"))
                    .sorted()
                    .toList();
        }
    }
}
