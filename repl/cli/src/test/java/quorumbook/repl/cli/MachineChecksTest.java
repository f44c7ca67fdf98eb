package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.labs.cluster.Finding;

@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems let a connection to a bound port time out")
@Isolated("A process that another test is starting can hold a closed port for a moment.")
class MachineChecksTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aSlowHostNameNeedsBothLoopbackAddresses() {
        assertThat(MachineChecks.slowHostName().remedy()).contains("'127.0.0.1 NAME'", "'::1 NAME'");
    }

    @Test
    void aPortThatRefusesIsGood() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(LOOPBACK, 0));

            Finding finding = MachineChecks.closedPort(new InetSocketAddress(LOOPBACK, notListening.getLocalPort()));

            assertThat(finding.level()).isEqualTo(Finding.Level.GOOD);
        }
    }

    /** Linux leaves a connection unanswered when the backlog is full, as WSL's mirrored networking does for a closed port. */
    @Test
    void aPortThatDoesNotAnswerNamesMirroredNetworking() throws IOException {
        try (ServerSocket full = new ServerSocket(0, 1, LOOPBACK);
                Socket first = new Socket(LOOPBACK, full.getLocalPort());
                Socket second = new Socket(LOOPBACK, full.getLocalPort())) {
            Finding finding = MachineChecks.closedPort(new InetSocketAddress(LOOPBACK, full.getLocalPort()));

            assertThat(finding.level()).isEqualTo(Finding.Level.NOTE);
            assertThat(finding.remedy()).contains("networkingMode=mirrored");
        }
    }
}
