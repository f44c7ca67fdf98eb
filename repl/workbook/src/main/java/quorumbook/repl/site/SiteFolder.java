package quorumbook.repl.site;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The output folder of a site. A file in it lists the written files, so that a later run replaces and deletes only those files. */
public record SiteFolder(Path root) {
    private static final String FILE_LIST = ".quorumbook-site";

    /** @throws FileAlreadyExistsException before anything is written, if a file would be overwritten that an earlier run did not write */
    public void write(Map<String, String> files) throws IOException {
        Path list = root.resolve(FILE_LIST);
        Set<String> ownedFiles = new TreeSet<>(Files.exists(list) ? Files.readAllLines(list) : List.of());
        for (String path : files.keySet()) {
            if (!ownedFiles.contains(path) && Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(root.resolve(path).toString());
            }
        }
        // Write the list before the files, so that an interrupted run can be repeated.
        ownedFiles.addAll(files.keySet());
        Files.createDirectories(root);
        Files.write(list, ownedFiles);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path target = root.resolve(file.getKey());
            Files.createDirectories(target.toAbsolutePath().getParent());
            Files.writeString(target, file.getValue());
        }
        for (String path : ownedFiles) {
            if (!files.containsKey(path) && path.matches("([\\w-]+/)*[\\w-]+\\.(html|css|js)")) {
                Files.deleteIfExists(root.resolve(path));
            }
        }
        Files.write(list, new TreeSet<>(files.keySet()));
    }
}
