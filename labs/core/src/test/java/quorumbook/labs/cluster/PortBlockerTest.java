package quorumbook.labs.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("A process that another test is starting can hold a closed port for a moment.")
class PortBlockerTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems let a connection to a bound port time out")
    void clientsAreRefusedWhereTheSystemDoesThatForABoundPort() throws IOException {
        try (PortClaim claim = PortClaim.onFreePort(new Random());
                Closeable blocked = PortBlocker.block(claim.port())) {
            assertThatThrownBy(() -> read(claim.port())).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void elsewhereClientsAreResetAndNoServerCanListen() throws IOException {
        try (PortClaim claim = PortClaim.onFreePort(new Random());
                Closeable blocked = PortBlocker.blockByResetting(claim.port())) {
            assertThatThrownBy(() -> read(claim.port())).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> new ServerSocket(claim.port(), 1, InetAddress.getByName("127.0.0.1")).close())
                    .isInstanceOf(SocketException.class);
        }
    }

    private static void read(int port) throws IOException {
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.setSoTimeout(30_000);
            client.getInputStream().readAllBytes();
        }
    }
}
