import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fails the build if -Donly, -Dtest or -Dit.test names something that does not exist. Surefire cannot do that: it looks at one module
 * at a time, and most modules do not have the test that is named. pom.xml runs this file in the top folder, with the three values.
 */
final class TestNames {
    private static final String TESTS = "src/test/java";

    private TestNames() {}

    public static void main(String[] arguments) throws IOException {
        // Each is NAME=VALUE, because Windows would drop an empty argument.
        List<String> values = Stream.of(arguments).map(each -> each.split("=", 2)[1]).toList();
        List<String> mistakes = mistakes(values.get(0), values.get(1), values.get(2));
        mistakes.forEach(System.out::println);
        System.exit(mistakes.isEmpty() ? 0 : 1);
    }

    private static List<String> mistakes(String only, String unitTests, String liveTests) throws IOException {
        List<Path> modules = modules();
        List<Path> chosen = modules.stream()
                .filter(module -> only.isEmpty() || module.endsWith(only) && Path.of(only).getNameCount() == 1)
                .toList();
        if (chosen.isEmpty()) {
            return List.of("-Donly=%s names no module. The modules with tests are %s."
                    .formatted(only, modules.stream().map(Path::getFileName).sorted().toList()));
        }
        List<Path> sources = sources(chosen);
        List<String> mistakes = new ArrayList<>();
        for (String pattern : (unitTests + "," + liveTests).split(",")) {
            if (!selectsNothingOnPurpose(pattern.strip()) && !matches(pattern.strip(), sources, modules)) {
                mistakes.add("No test matches %s%s. Check the spelling of its class and method."
                        .formatted(pattern.strip(), only.isEmpty() ? "" : " in the module " + only));
            }
        }
        return mistakes;
    }

    private static boolean selectsNothingOnPurpose(String pattern) {
        return pattern.isEmpty() || pattern.equalsIgnoreCase("none") || pattern.startsWith("!");
    }

    /** A pattern is {@code CLASS} or {@code CLASS#METHOD+METHOD}. Surefire's regular expressions are not checked. */
    private static boolean matches(String pattern, List<Path> sources, List<Path> modules) throws IOException {
        if (pattern.startsWith("%regex")) {
            return true;
        }
        String[] parts = pattern.split("#", 2);
        String type = parts[0].replaceFirst("\\$.*|\\.(java|class)$", "").replace('.', '/');
        Pattern path = Pattern.compile(".*/" + wildcards(type.isEmpty() ? "*" : type, ".") + "\\.java");
        List<Path> classes = sources.stream()
                .filter(file -> path.matcher(file.toString().replace('\\', '/')).matches())
                .toList();
        if (classes.isEmpty() || parts.length == 1) {
            return !classes.isEmpty();
        }
        // A test may inherit its methods, also from another module.
        List<Path> declaring = classes.stream().anyMatch(file -> has(file, "\\bclass \\w+ (extends|implements) "))
                ? sources(modules)
                : classes;
        return Stream.of(parts[1].split("\\+"))
                .map(method -> " " + wildcards(method.replaceFirst("[(\\[].*", ""), "\\w") + "\\(")
                .allMatch(declaration -> declaring.stream().anyMatch(file -> has(file, declaration)));
    }

    private static String wildcards(String pattern, String anyCharacter) {
        return Pattern.quote(pattern)
                .replace("*", "\\E" + anyCharacter + "*\\Q")
                .replace("?", "\\E" + anyCharacter + "\\Q");
    }

    private static boolean has(Path file, String regex) {
        try {
            return Pattern.compile(regex).matcher(Files.readString(file)).find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> modules() throws IOException {
        List<Path> modules = new ArrayList<>();
        for (String parent : List.of(".", "labs", "repl")) {
            try (Stream<Path> folders = Files.list(Path.of(parent))) {
                folders.filter(each -> Files.isDirectory(each.resolve(TESTS))).forEach(modules::add);
            }
        }
        return modules;
    }

    private static List<Path> sources(List<Path> modules) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path module : modules) {
            try (Stream<Path> files = Files.walk(module.resolve(TESTS))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }
}
