package quorumbook.repl.classroom.server;

import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import quorumbook.repl.classroom.protocol.Limits;

/** Jetty connectors on sockets that are bound beforehand, so that a port in use is an error with a plain message. */
final class Connectors {
    /** A workbook has two connections, and may leave two stale connections open when its network changes. */
    private static final int MAX_CONNECTIONS = 4 * Limits.LEARNERS;

    private static final Duration IDLE_TIMEOUT = Limits.LONG_POLL.multipliedBy(2);

    private Connectors() {}

    static ServerSocketChannel bind(InetAddress address, int port) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            // The backlog holds a whole class that connects at the same moment.
            return channel.bind(new InetSocketAddress(address, port), Limits.LEARNERS);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    static ServerSocketChannel bindOrPickFreePort(InetAddress address, int port) throws IOException {
        try {
            return bind(address, port);
        } catch (BindException e) {
            return bind(address, 0);
        }
    }

    static void plain(JavalinConfig config, ServerSocketChannel channel) {
        config.jetty.addConnector(
                (server, http) -> open(new ServerConnector(server, 1, 1, new HttpConnectionFactory(http)), channel));
    }

    static void tls(JavalinConfig config, ServerSocketChannel channel, SSLContext context) {
        config.jetty.addConnector((server, defaults) -> {
            SslContextFactory.Server tls = new SslContextFactory.Server();
            tls.setSslContext(context);
            tls.setIncludeProtocols("TLSv1.3");
            HttpConfiguration http = new HttpConfiguration(defaults);
            // Clients pin the certificate, and it names no host, so the host name cannot be checked.
            http.addCustomizer(new SecureRequestCustomizer(/* sniHostCheck= */ false));
            ServerConnector connector = new ServerConnector(
                    server, 1, 1, new SslConnectionFactory(tls, "http/1.1"), new HttpConnectionFactory(http));
            connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
            server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
            return open(connector, channel);
        });
    }

    private static ServerConnector open(ServerConnector connector, ServerSocketChannel channel) {
        try {
            connector.open(channel);
            return connector;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
