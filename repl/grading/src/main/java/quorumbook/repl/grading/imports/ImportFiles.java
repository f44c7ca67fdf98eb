package quorumbook.repl.grading.imports;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.term.StateFile;
import tools.jackson.databind.json.JsonMapper;

/** The files in {@code imports/}, which are named after their content's hash and never change. New files stay in memory until saved. */
final class ImportFiles {
    static final String FOLDER = "imports";

    private final Path gradesFolder;
    private final Map<String, byte[]> unsaved = new HashMap<>();
    private final Map<String, List<Submitted>> uploads = new HashMap<>();
    private final Map<String, Roster> worksheets = new HashMap<>();

    record Content(List<Submitted> uploads) {}

    ImportFiles(Path gradesFolder) {
        this.gradesFolder = gradesFolder;
    }

    /** Adds the uploads and their texts, and returns the SHA-256 that names their files. */
    String add(List<Submitted> all, Map<String, String> texts) throws IOException {
        byte[] json = JsonMapper.shared().writeValueAsBytes(new Content(all));
        String contentHash = Sha256.of(json);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> each : new TreeMap<>(texts).entrySet()) {
                zip.putNextEntry(new ZipEntry(each.getKey()));
                zip.write(each.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        unsaved.put(contentHash + ".json", json);
        unsaved.put(contentHash + ".zip", bytes.toByteArray());
        uploads.put(contentHash, all);
        return contentHash;
    }

    Import.WorksheetFile addWorksheet(Path file) throws IOException {
        byte[] bytes = StoredFile.bytes(file);
        String contentHash = Sha256.of(bytes);
        unsaved.put(contentHash + ".csv", bytes);
        worksheets.put(contentHash, Roster.read(file));
        return new Import.WorksheetFile(
                String.valueOf(file.getFileName()),
                contentHash,
                Files.getLastModifiedTime(file).toInstant());
    }

    List<Submitted> uploads(Import source) {
        return uploads.computeIfAbsent(
                source.content(),
                contentHash -> new StateFile<>(FOLDER + "/" + contentHash + ".json", Content.class)
                        .read(gradesFolder)
                        .orElseThrow(() -> new IllegalArgumentException(Message.of(
                                "The files of import {0} are missing in {1}. Restore them from a backup, or add --withdraw {0} and give its download again.",
                                source.number(), gradesFolder.resolve(FOLDER))))
                        .uploads());
    }

    Roster worksheet(Import.WorksheetFile file) {
        return worksheets.computeIfAbsent(file.content(), contentHash -> Roster.read(path(contentHash + ".csv")));
    }

    /** Reads from a saved import each text that has its SHA-256 in {@code wantedHashes}. The result's keys are those hashes. */
    Map<String, String> texts(Import source, Set<String> wantedHashes) throws IOException {
        Map<String, String> texts = new HashMap<>();
        try (ZipFile zip = new ZipFile(path(source.content() + ".zip").toFile())) {
            for (String sha256 : wantedHashes) {
                try (InputStream in = zip.getInputStream(zip.getEntry(sha256))) {
                    texts.put(sha256, new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return texts;
    }

    void save() throws IOException {
        for (Map.Entry<String, byte[]> each : unsaved.entrySet()) {
            AtomicFiles.writeDurably(path(each.getKey()), each.getValue());
            AtomicFiles.syncFolder(gradesFolder.resolve(FOLDER));
        }
        unsaved.clear();
    }

    /** Deletes the files, named by a SHA-256, that belong to none of these imports. */
    void keepOnly(List<Import> imports) throws IOException {
        Set<String> used = new HashSet<>();
        for (Import each : imports) {
            used.add(each.content());
            each.worksheets().forEach(file -> used.add(file.content()));
        }
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Files.createDirectories(gradesFolder.resolve(FOLDER)))) {
            for (Path file : files) {
                String contentHash = String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
                if (contentHash.matches("\\p{XDigit}{64}") && !used.contains(contentHash)) {
                    Files.delete(file);
                }
            }
        }
    }

    private Path path(String name) {
        return gradesFolder.resolve(FOLDER).resolve(name);
    }
}
