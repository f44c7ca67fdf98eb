package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Folders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An exported zip in the layout that Gradescope documents, outside the checkout. */
record GradescopeContainer(Path root) {
    /** Unpacks the zip and runs its {@code setup.sh}. This machine has a JDK and jq, so {@code apt-get} does nothing. */
    static GradescopeContainer build(Path zip, Path root) throws Exception {
        GradescopeContainer container = new GradescopeContainer(root);
        try (FileSystem packed = FileSystems.newFileSystem(zip)) {
            copy(packed.getPath("/"), root.resolve("source"));
        }
        // The sandbox needs root, and .ci/autograder tests it.
        Path conf = root.resolve("source/course.conf.sh");
        Files.writeString(conf, Files.readString(conf).replace("--sandbox chroot", "--trust"));
        Path aptGet =
                Files.writeString(Files.createDirectories(root.resolve("bin")).resolve("apt-get"), "#!/bin/sh\n");
        assertThat(aptGet.toFile().setExecutable(true)).isTrue();
        assumeTrue(container.shell("-c", "command -v jq") == 0, "jq is not installed");
        container.run("setup.sh");
        return container;
    }

    /** @param upload a folder's content or a file, as the student uploads it */
    JsonNode grade(Path upload, JsonNode metadata) throws Exception {
        Path submission = root.resolve("submission");
        Folders.delete(submission);
        copy(upload, Files.isDirectory(upload) ? submission : submission.resolve(upload.getFileName()));
        Files.writeString(root.resolve("submission_metadata.json"), metadata.toString());
        run("run_autograder");
        return JsonMapper.shared().readTree(root.resolve("results/results.json"));
    }

    private void run(String script) throws Exception {
        int code = shell(root.resolve("source").resolve(script).toString());
        assertThat(code).as(Files.readString(root.resolve("stdout"))).isZero();
    }

    private int shell(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of("sh"), Stream.of(arguments)).toList())
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("stdout").toFile());
        builder.environment().merge("PATH", root.resolve("bin").toString(), (usual, own) -> own + ":" + usual);
        builder.environment().put("AUTOGRADER", root.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUORUMBOOK_STATE", root.resolve("state").toString());
        // The script has a deadline of its own.
        return builder.start().waitFor();
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
