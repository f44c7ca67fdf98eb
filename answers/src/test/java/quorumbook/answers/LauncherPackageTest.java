package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell script in the layout of a package, with a JDK that only says how it was called. {@code .ci/package} runs a real one. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no /bin/sh")
@ResourceLock(LaunchedProject.FORKS)
class LauncherPackageTest {
    private static final String JAR = "lib/quorumbook-cli-1.jar";

    @TempDir
    Path temp;

    private LaunchedProject project;
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        project = LaunchedProject.in(temp);
        home = project.folder().toRealPath();
        project.write("lib/class-path", "lib/a.jar");
        project.write(JAR, "");
        project.write("pom.xml", "newer than the last build");
        Files.copy(
                home.resolve("quorumbook"),
                Files.createDirectory(home.resolve("bin")).resolve("quorumbook"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorumbook", "bin/quorumbook"})
    void startsThroughALinkAndBuildsNothing(String script) throws Exception {
        Path link = Files.createSymbolicLink(temp.resolve("link"), home.resolve(script));

        LaunchedProject.Ended ended = project.run(link, Map.of("HOME", temp.toString()));

        assertThat(ended.out())
                .contains("-Dquorumbook.home=" + home + "\n", home.resolve(JAR) + ":" + home.resolve("lib/a.jar"));
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void prefersItsOwnRuntime() throws Exception {
        project.jdk(home.resolve("runtime").toString(), "21.0.4", "jdk.jshell");

        assertThat(archive(Map.of("JAVA_HOME", project.jdk().toString(), "HOME", temp.toString())))
                .hasFileName("21.0.4.jsa");
    }

    @Test
    void keepsArchivesInTheUsersCache() throws Exception {
        Map<String, String> user = Map.of("HOME", temp.toString());
        assertThat(archive(user)).startsWithRaw(temp.resolve(".cache/quorumbook"));
        Files.createDirectories(temp.resolve("Library/Caches"));
        assertThat(archive(user)).startsWithRaw(temp.resolve("Library/Caches/quorumbook"));
        assertThat(archive(Map.of("QUORUMBOOK_STATE", temp + "/state"))).startsWithRaw(temp.resolve("state"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1980-01-01T00:00:00Z", "2037-01-01T00:00:00Z"})
    void dropsItsArchiveOnceWhenTheJarGetsAnotherTimestamp(String time) throws Exception {
        Map<String, String> user = Map.of("XDG_CACHE_HOME", temp + "/cache");
        Path archive = Files.createFile(archive(user));

        Files.setLastModifiedTime(home.resolve(JAR), FileTime.from(Instant.parse(time)));
        assertThat(project.run(user).out()).doesNotContain("SharedArchiveFile");

        Files.createFile(archive);
        assertThat(project.run(user).out()).contains("-XX:SharedArchiveFile=" + archive);
    }

    @Test
    void startsWhereTheCacheCannotBeWritten() throws Exception {
        LaunchedProject.Ended ended =
                project.run(Map.of("XDG_CACHE_HOME", home.resolve(JAR).toString(), "QUORUMBOOK_TRAINING", "on"));

        assertThat(ended.out()).contains("quorumbook.repl.Main");
        assertThat(ended.err()).isEmpty();
    }

    private Path archive(Map<String, String> environment) throws Exception {
        String option = "-Dquorumbook.archive=";
        return project.run(environment)
                .out()
                .lines()
                .filter(line -> line.startsWith(option))
                .map(line -> Path.of(line.substring(option.length())))
                .findFirst()
                .orElseThrow();
    }
}
