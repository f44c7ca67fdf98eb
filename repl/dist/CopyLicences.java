import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code java CopyLicences.java TARGET LIB…} copies the licence and notice files of each jar to {@code TARGET/JAR/}. */
final class CopyLicences {
    private static final Pattern LICENCE =
            Pattern.compile("(?i)(?!.*\\.class$)/(META-INF/)?([^/]*(licen[cs]e|notice|copying)[^/]*)(/.*)?");

    private CopyLicences() {}

    public static void main(String[] arguments) throws IOException {
        for (String lib : List.of(arguments).subList(1, arguments.length)) {
            try (Stream<Path> jars = Files.list(Path.of(lib))) {
                for (Path jar : jars.toList()) {
                    copy(jar, Path.of(arguments[0], jar.getFileName().toString().replaceFirst("\\.jar$", "")));
                }
            }
        }
    }

    private static void copy(Path jar, Path target) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(CopyLicences::isLicence).toList()) {
                Path copy = target.resolve(file.toString().replaceFirst("^/(META-INF/)?", ""));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static boolean isLicence(Path file) {
        return LICENCE.matcher(file.toString()).matches() && Files.isRegularFile(file);
    }
}
