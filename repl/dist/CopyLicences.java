import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code java CopyLicences.java TABLE TEXTS TARGET LIB…} copies the licence and notice files of each jar to
 * {@code TARGET/JAR/}. A jar without a licence file gets the standard text in {@code TEXTS} that {@code TABLE} names.
 */
record CopyLicences(Path table, Path texts) {
    /** Where a jar has these files. The jar of an npm package has them in that package's folder. */
    private static final String FOLDER = "^/(META-INF/(resources/_static/.*/)?)?";

    private static final Pattern LICENCE_OR_NOTICE =
            Pattern.compile("(?i)(?!.*\\.class$)" + FOLDER + "([^/]*(licen[cs]e|notice|copying)[^/]*)(/.*)?");
    private static final Pattern LICENCE = Pattern.compile("(?i)licen[cs]e|copying");

    public static void main(String[] arguments) throws IOException {
        CopyLicences licences = new CopyLicences(Path.of(arguments[0]), Path.of(arguments[1]));
        for (String lib : List.of(arguments).subList(3, arguments.length)) {
            try (Stream<Path> jars = Files.list(Path.of(lib))) {
                for (Path jar : jars.toList()) {
                    String name = jar.getFileName().toString().replaceFirst("\\.jar$", "");
                    Path target = Files.createDirectories(Path.of(arguments[2], name));
                    if (!copyOwnFiles(jar, target)) {
                        licences.writeStandardText(name, target);
                    }
                }
            }
        }
    }

    /** Returns whether one of them is a licence. */
    private static boolean copyOwnFiles(Path jar, Path target) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            List<Path> found = files.filter(CopyLicences::isLicenceOrNotice).toList();
            for (Path file : found) {
                Path copy = target.resolve(file.toString().replaceFirst(FOLDER, ""));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
            return found.stream().map(Path::toString).anyMatch(LICENCE.asPredicate());
        }
    }

    private static boolean isLicenceOrNotice(Path file) {
        return LICENCE_OR_NOTICE.matcher(file.toString()).matches() && Files.isRegularFile(file);
    }

    private void writeStandardText(String jar, Path target) throws IOException {
        String[] row = Files.readAllLines(table).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .filter(columns -> Stream.of(columns[0].split(" ")).anyMatch(start -> jar.startsWith(start + "-")))
                .findFirst()
                .orElseThrow(() -> new IOException(jar + ".jar has no licence text. Add its licence to " + table));
        if (row[1].equals("0BSD")) {
            Files.writeString(target.resolve("LICENSE"), "SPDX-License-Identifier: 0BSD\n");
            return;
        }
        StringBuilder text = new StringBuilder();
        for (String licence : row[1].split(" ")) {
            Path folder = texts.resolve(licence);
            text.append(
                    row.length == 2
                            ? Files.readString(folder.resolve("license.txt"))
                            : Files.readString(folder.resolve("license.txt.ftl"))
                                    .replace("${copyright.years}, ${copyright.holder}", row[2])
                                    .replace("${organizationName}", "copyright holder"));
        }
        Files.writeString(target.resolve("LICENSE"), text);
    }
}
