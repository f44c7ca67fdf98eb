package quorumbook.labs.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;

/** A link to a door behind which nobody says anything. */
@Isolated("A process that another test is starting can hold a closed port for a moment.")
class ClientLinkTest {
    private ServerSocket server;
    private ClientLink link;

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Endpoint target = new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
        link = ClientLink.open(NodeId.zk(1), target, 0, ZooKeeperConversation::new);
        link.start();
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        server.close();
    }

    @Test
    void countsTheCallsThatItRefusesWhileItIsCutAndNoOthers() throws IOException {
        callAndGetThrough();
        assertThat(link.refusals()).isZero();

        link.cut();
        // The one that proved it.
        assertThat(link.refusals()).isEqualTo(1);
        assertThat(isHungUpOn()).isTrue();
        assertThat(link.refusals()).isEqualTo(2);

        link.pass();
        callAndGetThrough();
        assertThat(link.refusals()).isEqualTo(2);
    }

    @Test
    void anIsolatedLinkHidesDataAndACloseUntilItIsRejoined() throws IOException {
        try (Socket caller = call();
                Socket called = server.accept()) {
            caller.getOutputStream().write('s');
            assertThat(called.getInputStream().read()).isEqualTo('s');
            link.isolate();
            caller.getOutputStream().write('r');
            caller.close();

            assertSilence(called);
            link.rejoin();

            called.setSoTimeout(0);
            assertThat(called.getInputStream().readAllBytes()).containsExactly('r');
        }
    }

    @Test
    void anIsolatedClientDoesNotLearnThatTheServerHasClosed() throws IOException {
        try (Socket caller = call();
                Socket called = server.accept()) {
            caller.getOutputStream().write('s');
            assertThat(called.getInputStream().read()).isEqualTo('s');
            link.isolate();
            called.close();

            assertSilence(caller);
            link.rejoin();

            caller.setSoTimeout(0);
            assertThat(caller.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aConnectionThatIsOpenedDuringAnIsolationNeverReachesTheServer() throws IOException {
        link.isolate();
        try (Socket caller = call()) {
            assertSilence(caller);
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void assertSilence(Socket socket) throws IOException {
        socket.setSoTimeout(300);
        assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
    }

    private Socket call() throws IOException {
        return new Socket(link.endpoint().host(), link.endpoint().port());
    }

    private void callAndGetThrough() throws IOException {
        try (Socket caller = call();
                Socket called = server.accept()) {
            assertThat(called.isConnected() && caller.isConnected()).isTrue();
        }
    }

    private boolean isHungUpOn() throws IOException {
        try (Socket caller = call()) {
            return caller.getInputStream().read() < 0;
        }
    }
}
