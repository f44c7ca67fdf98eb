package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the memory use of processes from Linux's /proc. */
final class Memory {
    private static final Path PROC = Path.of("/proc");

    private Memory() {}

    /** How memory is counted: RSS includes shared pages in full, and PSS divides them among the processes that share them. */
    enum Metric {
        RSS("Rss"),
        PSS("Pss");

        private final Pattern line;

        Metric(String word) {
            this.line = Pattern.compile("(?m)^" + word + ":\\s+(\\d+) kB");
        }
    }

    static boolean isSupported() {
        return Files.isReadable(PROC.resolve("self").resolve("smaps_rollup"));
    }

    /** Returns the total megabytes of all server processes that this JVM has started. */
    static double ofServers(Metric metric) throws IOException {
        double sum = 0;
        for (ProcessHandle server : servers()) {
            sum += kilobytes(server.pid(), metric) / 1024.0;
        }
        return sum;
    }

    /** Returns the peak resident memory of the process, in megabytes. */
    static double peakOf(long pid) throws IOException {
        Matcher peak = Pattern.compile("(?m)^VmHWM:\\s+(\\d+) kB")
                .matcher(Files.readString(PROC.resolve(Long.toString(pid)).resolve("status")));
        if (!peak.find()) {
            throw new IOException("no VmHWM of process " + pid);
        }
        return Long.parseLong(peak.group(1)) / 1024.0;
    }

    private static List<ProcessHandle> servers() {
        Predicate<ProcessHandle> isServer = process -> process.info()
                .commandLine()
                .filter(line -> line.contains("-Dquorumbook.node="))
                .isPresent();
        return ProcessHandle.current().descendants().filter(isServer).toList();
    }

    private static long kilobytes(long pid, Metric metric) throws IOException {
        String text = Files.readString(PROC.resolve(Long.toString(pid)).resolve("smaps_rollup"));
        Optional<Matcher> found = Optional.of(metric.line.matcher(text)).filter(Matcher::find);
        return Long.parseLong(found.orElseThrow(() -> new IOException("no " + metric + " of process " + pid))
                .group(1));
    }
}
