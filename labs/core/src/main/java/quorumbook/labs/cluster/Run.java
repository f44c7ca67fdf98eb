package quorumbook.labs.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import quorumbook.labs.io.LockFile;
import quorumbook.labs.machine.MachineId;
import quorumbook.labs.text.Texts;

/**
 * One running Quorumbook process on this machine. It has an id, a folder of its own, and a file lock that the kernel releases even after a
 * crash. Everything that the run starts is labelled with the id, so that a later run can identify the leftovers of a dead run. The id ends
 * with the machine's id, because locks in a shared home folder may not be visible on other machines.
 */
public final class Run implements AutoCloseable {
    /** The ids of this JVM's runs. Their lock files must not be opened again, because closing such a file releases its lock (POSIX). */
    private static final Set<String> RUNS_OF_THIS_JVM = ConcurrentHashMap.newKeySet();

    private static final int RANDOM_LENGTH = 13;

    /** Another machine's run counts as dead after this idle time, because a renamed machine or a removed container never cleans up. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(7);

    private final Path state;
    private final String id;
    private final FileChannel channel;

    private Run(Path state, String id, FileChannel channel) {
        this.state = state;
        this.id = id;
        this.channel = channel;
    }

    /**
     * Begins a run in the state folder, which is created if necessary.
     *
     * @throws ClusterException if the folder cannot be written, or does not support file locks
     */
    public static Run begin(Path state) {
        try {
            Files.createDirectories(locks(state));
            String id = UUID.randomUUID().toString().substring(0, RANDOM_LENGTH) + "-" + MachineId.forFolder(state);
            FileChannel channel =
                    FileChannel.open(locks(state).resolve(id), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            RUNS_OF_THIS_JVM.add(id);
            if (!LockFile.lockIfSupported(channel)) {
                channel.close();
                Files.delete(locks(state).resolve(id));
                // Fail early: a broker also locks its data folder, and does not start if it cannot.
                throw new ClusterException(Texts.of(
                        "Files cannot be locked in {0}, and the servers need that. Set QUORUMBOOK_STATE to a folder on a local disk, such as /var/tmp/quorumbook-$USER.",
                        state));
            }
            // Create the folder after taking the lock, so that a folder without a held lock always belongs to a dead
            // run.
            Files.createDirectories(state.resolve("runs").resolve(id));
            return new Run(state, id, channel);
        } catch (IOException e) {
            throw new ClusterException(
                    Texts.of(
                            "Cannot write to {0} ({1}). Free some space there or set QUORUMBOOK_STATE to a folder that"
                                    + " you can write to.",
                            state, e.getMessage()),
                    e);
        }
    }

    public String id() {
        return id;
    }

    /** The folder in which all runs of this user store disposable files, such as run folders and CDS archives. */
    public Path state() {
        return state;
    }

    /** This run's own folder, removed when the run ends. */
    public Path folder() {
        return folder(id);
    }

    /** The folder of the run with this id, in the same state folder. */
    public Path folder(String run) {
        return state.resolve("runs").resolve(run);
    }

    /** The ids of the runs whose process has exited. This run and the runs of other live processes are not among them. */
    public List<String> dead() {
        try (Stream<Path> runs = Files.list(state.resolve("runs"))) {
            return runs.map(run -> run.getFileName().toString())
                    .filter(run -> !isAlive(run))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the process of the run with this id, in the same state folder, is still alive. */
    public boolean isAlive(String run) {
        Path file = locks(state).resolve(run);
        if (RUNS_OF_THIS_JVM.contains(run)) {
            return true;
        }
        if (!Files.exists(file)) {
            return false;
        }
        // Test one lock at a time in this JVM, with a shared lock. Otherwise a caller could mistake another caller's
        // test lock for the run's.
        synchronized (RUNS_OF_THIS_JVM) {
            try (FileChannel other = FileChannel.open(file, StandardOpenOption.READ);
                    FileLock probeLock = other.tryLock(0, Long.MAX_VALUE, true)) {
                return probeLock == null || (isOfAnotherMachine(run) && wasActiveRecently(run));
            } catch (OverlappingFileLockException e) {
                return true;
            } catch (IOException | UncheckedIOException e) {
                return Files.exists(file);
            }
        }
    }

    /** An id from an earlier release has another length and contains no machine id, so it counts as this machine's. */
    private boolean isOfAnotherMachine(String run) {
        return run.length() == id.length() && !run.endsWith(id.substring(RANDOM_LENGTH));
    }

    private boolean wasActiveRecently(String run) throws IOException {
        long since = Instant.now().minus(ABANDONED_AFTER).toEpochMilli();
        try (Stream<Path> files = Files.walk(folder(run))) {
            return files.anyMatch(file -> file.toFile().lastModified() > since);
        }
    }

    /** Deletes the folder and the lock file of a dead run. */
    public void forget(String run) {
        if (isAlive(run)) {
            throw new IllegalArgumentException(Texts.of("run {0} is alive", run));
        }
        try {
            Folders.delete(folder(run));
            Files.deleteIfExists(locks(state).resolve(run));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Releases the lock and deletes the run's folder, unless a backend has left files there for a later run to remove. */
    @Override
    public void close() {
        try {
            boolean empty = Folders.deleteIfEmpty(folder());
            channel.close();
            if (empty) {
                Files.deleteIfExists(locks(state).resolve(id));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            RUNS_OF_THIS_JVM.remove(id);
        }
    }

    private static Path locks(Path state) {
        return state.resolve("locks");
    }
}
