package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Installation;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.cluster.config.Versions;
import quorumbook.labs.text.Texts;

/** Where the build has laid the jars of each line-up. */
final class ServerJars {
    private final Path home;

    ServerJars(Path home) {
        this.home = home;
    }

    static ServerJars ofThisInstallation() {
        return new ServerJars(Installation.current().home());
    }

    Path home() {
        return home;
    }

    /** What is missing, as a sentence. An exported autograder has an empty folder for each line-up that it does not need. */
    Optional<String> missing() {
        for (Software software : Software.values()) {
            if (!Files.isDirectory(folder(software))) {
                return Optional.of(absence(software));
            }
        }
        return Optional.empty();
    }

    /** The jars in the same order at each start (a class-data archive fits only that), or what to do without them. */
    List<Path> required(Software software) {
        List<Path> jars = list(software);
        if (jars.isEmpty()) {
            throw new ClusterException(Texts.of("{0} {1}", absence(software), remedy()));
        }
        return jars;
    }

    List<Path> list(Software software) {
        Path folder = folder(software);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot read {0} ({1}).", folder, e.getMessage()), e);
        }
    }

    String remedy() {
        return new Installation(home).repairAdvice();
    }

    private String absence(Software software) {
        return Texts.of(
                "The jars of {0} {1} are not in {2}.",
                software.lineup(), Versions.built().of(software), folder(software));
    }

    private Path folder(Software software) {
        return new Installation(home).serverJars(software);
    }
}
