package quorumbook.repl.grading.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import quorumbook.labs.cluster.Installation;
import quorumbook.labs.cluster.Software;

/**
 * Writes the zip file for Gradescope: its scripts, and a copy of Quorumbook without the answers and with only the jars that the exercises
 * need.
 */
public record AutograderZip(Installation installation, Set<Software> servers) {
    /** In bytes. Gradescope refuses a larger submission. It documents no limit for an autograder, so the same limit is assumed. */
    public static final long UPLOAD_LIMIT = 100_000_000;

    /** The jars that are useless on Gradescope, which runs Linux on x86-64 without Docker. */
    private static final Pattern UNUSED_JAR = Pattern.compile(
            "(testcontainers|docker-java-transport-zerodep|jna)-.*|.*-(osx|windows)-.*|.*-aarch_64\\.jar");

    /** The parts of {@code lessons} that only the build needs. */
    private static final Set<String> NOT_LESSONS = Set.of("src", "target", "pom.xml", "README.md");

    private static final String HOME = "quorumbook/";
    private static final int EXECUTABLE = UnixStat.FILE_FLAG | 0755;
    private static final int READABLE = UnixStat.FILE_FLAG | 0644;

    /** @param scripts the folder to which {@link PlatformKit#GRADESCOPE} was written, with the course's files */
    public void write(Path scripts, Path zip) throws IOException {
        Map<String, Path> entries = new TreeMap<>();
        addFolder(entries, "", scripts);
        entries.put(HOME + "quorumbook", installation.home().resolve("quorumbook"));
        entries.put(HOME + "LICENSE", installation.home().resolve("LICENSE"));
        entries.put(HOME + "lib/class-path", installation.classPathFile());
        for (Path each : list(installation.home().resolve("lessons"))) {
            if (!NOT_LESSONS.contains(name(each))) {
                addFolder(entries, HOME + "lessons/" + name(each), each);
            }
        }
        jars(installation.programJars()).forEach(jar -> entries.put(HOME + "lib/" + name(jar), jar));
        String sharedJars = addServers(entries);
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
            for (Map.Entry<String, Path> each : entries.entrySet()) {
                add(out, each.getKey(), Files.readAllBytes(each.getValue()));
            }
            add(out, HOME + "shared-jars.txt", sharedJars.getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Adds the servers' jars. Returns a line for each kind of server, with its folder and the jars that {@code setup.sh} copies there from
     * {@code lib}.
     */
    private String addServers(Map<String, Path> entries) throws IOException {
        StringBuilder shared = new StringBuilder();
        for (Software software : Software.values()) {
            String folder = "servers/" + software.lineup();
            shared.append(folder);
            for (Path jar : isNeeded(software) ? jars(installation.serverJars(software)) : List.<Path>of()) {
                Path inLib = entries.get(HOME + "lib/" + name(jar));
                if (inLib != null && Files.mismatch(inLib, jar) < 0) {
                    shared.append(' ').append(name(jar));
                } else {
                    entries.put(HOME + folder + "/" + name(jar), jar);
                }
            }
            shared.append('\n');
        }
        return shared.toString();
    }

    /** The jars of the newer Kafka are also needed for the older, ZooKeeper-based Kafka, because they have the command-line tools. */
    private boolean isNeeded(Software software) {
        return servers.contains(software)
                || (software == Software.KAFKA && servers.contains(Software.KAFKA_ON_ZOOKEEPER));
    }

    private static List<Path> jars(Path folder) throws IOException {
        return list(folder).stream()
                .filter(each -> name(each).endsWith(".jar")
                        && !UNUSED_JAR.matcher(name(each)).matches())
                .toList();
    }

    private static void addFolder(Map<String, Path> entries, String name, Path fileOrFolder) throws IOException {
        if (!Files.isDirectory(fileOrFolder)) {
            entries.put(name, fileOrFolder);
            return;
        }
        for (Path each : list(fileOrFolder)) {
            addFolder(entries, (name.isEmpty() ? "" : name + "/") + name(each), each);
        }
    }

    private static void add(ZipArchiveOutputStream out, String name, byte[] content) throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        boolean isScript = content.length > 2 && content[0] == '#' && content[1] == '!';
        entry.setUnixMode(isScript ? EXECUTABLE : READABLE);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.sorted().toList();
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
