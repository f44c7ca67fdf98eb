package quorumbook.labs.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import quorumbook.labs.io.DaemonThreads;

/** Occupies a TCP port of 127.0.0.1 so that no server can listen there, and makes every connection to it fail at once. */
final class PortBlocker {
    private static final String HOST = "127.0.0.1";
    private static final int REFUSAL_MILLIS = 100;

    private PortBlocker() {}

    /** @throws IOException if the port is in use */
    static Closeable block(int port) throws IOException {
        Socket boundSocket = new Socket();
        try {
            boundSocket.setReuseAddress(true);
            boundSocket.bind(new InetSocketAddress(HOST, port));
            // Linux would let another socket listen on the port if both sockets had this option set.
            boundSocket.setReuseAddress(false);
        } catch (IOException e) {
            boundSocket.close();
            throw e;
        }
        if (refusesAtOnce(port)) {
            return boundSocket;
        }
        boundSocket.close();
        return blockByResetting(port);
    }

    private static boolean refusesAtOnce(int port) {
        try (Socket client = new Socket()) {
            client.connect(new InetSocketAddress(HOST, port), REFUSAL_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** Accepts and resets every connection. Needed on systems such as macOS, where a connection to a port that is only bound times out. */
    static Closeable blockByResetting(int port) throws IOException {
        ServerSocket server = new ServerSocket(port, 0, new InetSocketAddress(HOST, port).getAddress());
        DaemonThreads.start("port-blocker", () -> resetConnections(server));
        return server;
    }

    private static void resetConnections(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.setSoLinger(true, 0);
            } catch (IOException e) {
                // The port was freed, or the client has gone already.
            }
        }
    }
}
