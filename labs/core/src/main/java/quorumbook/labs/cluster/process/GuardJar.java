package quorumbook.labs.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.zip.CRC32;
import quorumbook.labs.cluster.process.guard.Guard;
import quorumbook.labs.io.AtomicFiles;

/**
 * Creates the jar with {@link Guard}, the servers' main class. The jar is created here and not by the build, and is named after its
 * checksum, so that its timestamp never changes. A changed timestamp would invalidate the JVM's class data sharing archive.
 */
final class GuardJar {
    private GuardJar() {}

    static Path createIn(Path stateFolder) throws IOException {
        byte[] jar = jar();
        CRC32 checksum = new CRC32();
        checksum.update(jar);
        Path file = stateFolder.resolve("guard-" + Long.toHexString(checksum.getValue()) + ".jar");
        if (!Files.exists(file)) {
            AtomicFiles.writeOwnerOnly(file, jar);
        }
        return file;
    }

    private static byte[] jar() throws IOException {
        String name = Guard.class.getName().replace('.', '/') + ".class";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = Objects.requireNonNull(Guard.class.getResourceAsStream("Guard.class"), name);
                JarOutputStream jar = new JarOutputStream(bytes)) {
            JarEntry entry = new JarEntry(name);
            entry.setTime(0);
            jar.putNextEntry(entry);
            in.transferTo(jar);
            jar.closeEntry();
        }
        return bytes.toByteArray();
    }
}
