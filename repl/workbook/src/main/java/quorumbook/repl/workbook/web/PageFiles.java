package quorumbook.repl.workbook.web;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.EditedFile;
import quorumbook.repl.workbook.program.PlainFile;

/** The files that commands have made available to the live page. A request names a file by its key, never by a path. Thread-safe. */
final class PageFiles {
    private final Map<String, EditedFile> editableFiles = new HashMap<>();
    private final Map<String, Path> downloads = new HashMap<>();
    private Optional<OpenedFile> lastOpened = Optional.empty();
    private int requests;

    /**
     * @param request counts the uses of {@code /edit}, so that the page notices every use
     * @param key the file's key, which for a program is the exercise's id
     */
    record OpenedFile(int request, AttemptSession session, String key, int line) {}

    synchronized void open(Workbook workbook, Path file, int line) {
        boolean isProgram = workbook.openProgram()
                .filter(program -> program.file().path().equals(file))
                .isPresent();
        String key = isProgram ? workbook.lesson().id().toString() : keyOf(file);
        if (!isProgram) {
            editableFiles.putIfAbsent(key, new PlainFile(file));
        }
        lastOpened = Optional.of(new OpenedFile(++requests, workbook.session(), key, line));
    }

    /** The file that {@code /edit} opened last, if that happened in this attempt session. */
    synchronized Optional<OpenedFile> opened(AttemptSession session) {
        return lastOpened.filter(last -> last.session().equals(session));
    }

    synchronized Optional<EditedFile> editable(String key) {
        return Optional.ofNullable(editableFiles.get(key));
    }

    /** Returns the address from which the page can download the file. */
    synchronized String registerDownload(Path file) {
        downloads.put(keyOf(file), file);
        return "download?file=" + keyOf(file);
    }

    synchronized Optional<Path> download(String key) {
        return Optional.ofNullable(downloads.get(key));
    }

    private static String keyOf(Path file) {
        return DigestUtils.sha256Hex(file.toAbsolutePath().normalize().toString());
    }
}
