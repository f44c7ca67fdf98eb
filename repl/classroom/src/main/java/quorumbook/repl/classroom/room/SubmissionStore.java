package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.io.NumberedPaths;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.file.StoredFile;

/** Stores submissions in the class's folder. The caller must not store two submissions of the same learner concurrently. */
record SubmissionStore(ClassFolder folder) {
    /** Each file counts as at least one disk block, so the quota also bounds the number of files. */
    private static final int BLOCK_BYTES = 4096;

    /** Copies the previous version to {@code earlier/} first, so that a crash at any point loses no acknowledged version. */
    void store(
            Learner.Identity learner,
            Curriculum.Exercise exercise,
            byte[] submission,
            Instant now,
            Optional<ArrivalLog.FirstSent> firstSent)
            throws IOException {
        Path currentFolder = PrivateFiles.folder(folder.submissions()).resolve(learner.folder());
        Path earlierFolder = PrivateFiles.folder(folder.earlierVersions()).resolve(learner.folder());
        Path file = currentFolder.resolve(exercise.id() + ".jsh");
        // The arrival time is stored before the file, so that every file has a time. An unchanged file keeps its
        // earlier time.
        Path log = ClassFolder.arrivals(folder.root(), learner);
        if (Files.exists(file)) {
            byte[] before = StoredFile.bytes(file);
            if (!Arrays.equals(before, submission)) {
                requireSpace(size(currentFolder) + size(earlierFolder) + submission.length);
                PrivateFiles.write(nextVersion(earlierFolder, exercise), before);
                Json.writeFile(
                        log,
                        ArrivalLog.read(log)
                                .withFileIfMissing(exercise.id(), before)
                                .with(exercise.id(), submission, now, firstSent));
            }
        } else {
            Json.writeFile(log, ArrivalLog.read(log).with(exercise.id(), submission, now, firstSent));
        }
        // Write the file even if it is unchanged: the process that wrote it may have been killed before its last fsync.
        PrivateFiles.write(file, submission);
    }

    /** The {@link Welcome#digest} of the latest version. An unreadable file matches no text, but must not stop the learner from joining. */
    Optional<String> digest(Learner.Identity learner, Curriculum.Exercise exercise) {
        Path file = folder.submissions().resolve(learner.folder()).resolve(exercise.id() + ".jsh");
        try {
            return Files.exists(file)
                    ? Optional.of(Welcome.digest(new String(StoredFile.bytes(file), StandardCharsets.UTF_8)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of("unreadable");
        }
    }

    private static void requireSpace(long bytes) {
        if (bytes > Limits.STORED_BYTES_PER_LEARNER) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE,
                    Texts.of(
                            "Your versions exceed {0} MiB, so the one before stays. Ask your teacher to remove your earlier versions, then hand in again.",
                            Limits.STORED_BYTES_PER_LEARNER / (1024 * 1024)));
        }
    }

    private static Path nextVersion(Path earlierFolder, Curriculum.Exercise exercise) {
        return NumberedPaths.firstFree(number -> earlierFolder.resolve(exercise.id() + "." + number + ".jsh"));
    }

    private static long size(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.mapToLong(file -> Math.max(BLOCK_BYTES, file.toFile().length()))
                    .sum();
        }
    }
}
