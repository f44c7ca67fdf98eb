package quorumbook.repl.cli;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import quorumbook.labs.cluster.Finding;
import quorumbook.labs.cluster.Finding.Level;
import quorumbook.labs.io.LockFile;
import quorumbook.labs.machine.NativeCodecs;
import quorumbook.labs.machine.OwnNameLookup;
import quorumbook.labs.machine.Platform;
import quorumbook.labs.machine.Resource;
import quorumbook.labs.machine.Resources;
import quorumbook.labs.text.Texts;
import quorumbook.repl.file.Places;

/** The checks of {@code doctor} on the machine itself: the JDK, memory, folders, resource limits, ports and the terminal. */
final class MachineChecks {
    static final String LIMITS = Texts.of("limits");

    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private MachineChecks() {}

    static List<Finding> examine(Places folders) {
        List<Finding> findings = new ArrayList<>(List.of(
                jdk(),
                memory(),
                folder("data folder", folders.data(), Level.NOTE, "your progress is not kept", "QUORUMBOOK_DATA"),
                folder("state folder", folders.state(), Level.BAD, "servers need it", "QUORUMBOOK_STATE")));
        findings.addAll(limits(folders.state()));
        findings.addAll(List.of(ports(), terminal()));
        if (OwnNameLookup.isSlow()) {
            findings.add(slowHostName());
        }
        return findings;
    }

    /** The advice includes the IPv6 line, because without it macOS still queries the network for a name that ends in {@code .local}. */
    static Finding slowHostName() {
        return new Finding(
                Level.NOTE,
                Texts.of("host name"),
                "its look-up is slow, so the first ZooKeeper lab starts late, and your Java code finds only the names in /etc/hosts",
                "Add the lines '127.0.0.1 NAME' and '::1 NAME' to /etc/hosts, with the name that the command hostname prints.");
    }

    /** Checks the resource limits. A shortage has only the level {@code NOTE}, because no shortage prevents all exercises from running. */
    private static List<Finding> limits(Path state) {
        Resources resources = Resources.of(state);
        List<Finding> findings = Stream.concat(
                        Stream.of(Resource.values()).map(resources::findShortage),
                        Stream.of(NativeCodecs.findShortage(state)))
                .flatMap(Optional::stream)
                .map(shortage -> new Finding(Level.NOTE, LIMITS, shortage.problem(), shortage.remedy()))
                .toList();
        return findings.isEmpty()
                ? List.of(new Finding(Level.GOOD, LIMITS, "enough space, open files and threads", ""))
                : findings;
    }

    private static Finding jdk() {
        String version = "Java " + Runtime.version() + ", " + System.getProperty("java.vendor");
        boolean isFullJdk = ToolProvider.getSystemJavaCompiler() != null
                && ModuleLayer.boot().findModule("jdk.jshell").isPresent();
        return isFullJdk
                ? new Finding(Level.GOOD, "JDK", version, "")
                : new Finding(
                        Level.BAD,
                        "JDK",
                        Texts.of("{0} has no compiler or no JShell", version),
                        "Install a whole JDK, not a JRE.");
    }

    private static Finding memory() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            long free = system.getFreeMemorySize();
            long total = system.getTotalMemorySize();
            String found = Texts.of("{0} in all, {1} unused", megabytes(total), megabytes(free));
            return total >> 20 >= Resource.MEMORY.recommended()
                    ? new Finding(Level.GOOD, Texts.of("memory"), found, "")
                    : new Finding(
                            Level.NOTE,
                            Texts.of("memory"),
                            found,
                            "Lessons with three Kafka brokers need 2 GB of memory. Close other programs before you open them.");
        }
        return new Finding(
                Level.NOTE,
                Texts.of("memory"),
                "cannot be told on this JVM",
                "Lessons with three Kafka brokers need 2 GB of memory.");
    }

    /**
     * Checks that the folder is writable and supports file locks.
     *
     * @param failureLevel the level of the finding if the check fails
     * @param consequence the consequence of a folder that cannot be written
     * @param variable the environment variable that selects another folder
     */
    private static Finding folder(
            String subject, Path folder, Level failureLevel, String consequence, String variable) {
        try {
            Files.createDirectories(folder);
            Path probe = Files.createTempFile(folder, "doctor", "");
            try (FileChannel channel =
                    FileChannel.open(probe, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                channel.write(ByteBuffer.allocate(1));
                if (!LockFile.lockIfSupported(channel)) {
                    String remedy = failureLevel == Level.BAD
                            ? Texts.of("Set {0} to a folder on a local disk.", variable)
                            : "Open only one workbook at a time.";
                    return new Finding(failureLevel, subject, Texts.of("{0} has no file locks", folder), remedy);
                }
            }
            long free = Files.getFileStore(folder).getUsableSpace();
            return new Finding(Level.GOOD, subject, Texts.of("{0}, {1} free", folder, megabytes(free)), "");
        } catch (IOException e) {
            return new Finding(
                    failureLevel,
                    subject,
                    Texts.of("{0} cannot be written, and {1} ({2})", folder, consequence, e),
                    Texts.of("Make it writable, or set {0} to a folder that is.", variable));
        }
    }

    private static Finding ports() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = new InetSocketAddress(probe.getInetAddress(), probe.getLocalPort());
            probe.close();
            return closedPort(address);
        } catch (IOException e) {
            return new Finding(
                    Level.BAD,
                    Texts.of("ports"),
                    Texts.of("none can be bound on the loopback address ({0})", e.getMessage()),
                    "Allow programs of yours to listen on 127.0.0.1.");
        }
    }

    /** Checks that a closed port refuses connections. Otherwise every client waits for its timeout on each stopped server. */
    static Finding closedPort(InetSocketAddress address) {
        try (Socket client = new Socket()) {
            client.connect(address, CONNECT_TIMEOUT_MILLIS);
        } catch (SocketTimeoutException e) {
            return new Finding(
                    Level.NOTE,
                    Texts.of("ports"),
                    "a closed port does not refuse connections, so clients wait for each stopped server",
                    "Under WSL 2, remove networkingMode=mirrored from .wslconfig. Otherwise check your firewall.");
        } catch (IOException e) {
            // Refused, as it should be.
        }
        return new Finding(
                Level.GOOD,
                Texts.of("ports"),
                Texts.of("can be bound on {0}", address.getAddress().getHostAddress()),
                "");
    }

    static boolean hasTerminal() {
        return System.console() != null;
    }

    private static Finding terminal() {
        String term = Optional.ofNullable(System.getenv("TERM")).orElse("");
        if (!hasTerminal()) {
            return new Finding(
                    Level.NOTE,
                    Texts.of("terminal"),
                    "standard input or output is not a terminal",
                    Texts.of(
                            "The prompt needs one: type {0} without pipes. Commands such as check do not.",
                            Platform.LAUNCHER));
        }
        return term.equals("dumb")
                ? new Finding(
                        Level.NOTE,
                        Texts.of("terminal"),
                        Texts.of("TERM is '{0}': no colours, no status line", term),
                        "If yours can do more, say which it is, such as TERM=xterm-256color.")
                : new Finding(Level.GOOD, Texts.of("terminal"), term.isBlank() ? "taken for xterm" : term, "");
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
    }
}
