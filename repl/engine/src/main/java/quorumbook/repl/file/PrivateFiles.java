package quorumbook.repl.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import quorumbook.labs.io.AtomicFiles;

/** Writes files that only their owner can read. A written file or a new folder is on the disk when the method returns. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Creates the folder if necessary, and denies other users access to it. */
    public static Path folder(Path folder) throws IOException {
        createDirectories(folder.toAbsolutePath());
        AclFileAttributeView acl = Files.getFileAttributeView(folder, AclFileAttributeView.class);
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        } else if (acl != null) {
            acl.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(acl.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                    .build()));
        }
        return folder;
    }

    /** Replaces the file atomically. A crash leaves the old content or the new one, and at most a hidden temporary file. */
    public static void write(Path file, byte[] content) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        createDirectories(folder);
        AtomicFiles.writeOwnerOnly(file, content, StandardOpenOption.SYNC);
        AtomicFiles.syncFolder(folder);
    }

    private static void createDirectories(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createDirectories(parent);
            Files.createDirectories(folder);
            AtomicFiles.syncFolder(parent);
        }
    }
}
