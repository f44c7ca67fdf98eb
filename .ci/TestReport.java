import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Sums up Maven's test reports below the working folder: the slowest classes, and each test that failed or was skipped. It exits with 1
 * after a failure, if no test was found, or if the reason of a skip does not match the regular expression in the argument.
 */
final class TestReport {
    private static final int SLOWEST = 20;

    private TestReport() {}

    public static void main(String[] arguments) throws Exception {
        Pattern allowedSkips = Pattern.compile(arguments[0]);
        Map<String, Double> seconds = new HashMap<>();
        List<String> failed = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        int passed = 0;
        for (Path file : reports()) {
            Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
            seconds.merge(suite.getAttribute("name"), Double.valueOf(suite.getAttribute("time")), Double::sum);
            for (Element test : elements(suite, "testcase")) {
                String name = test.getAttribute("classname").replaceFirst(".*\\.", "") + "#" + test.getAttribute("name");
                List<Element> skips = elements(test, "skipped");
                if (!elements(test, "failure").isEmpty() || !elements(test, "error").isEmpty()) {
                    failed.add(name);
                } else if (skips.isEmpty()) {
                    passed++;
                } else if (allowedSkips.matcher(reason(skips.get(0))).find()) {
                    skipped.add(name + ": " + reason(skips.get(0)));
                } else {
                    failed.add(name + " must not be skipped: " + reason(skips.get(0)));
                }
            }
        }
        System.out.println("The slowest classes:");
        seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(each -> System.out.printf("%6.0f s  %s%n", each.getValue(), each.getKey()));
        skipped.forEach(each -> System.out.println("skipped test: " + each));
        failed.forEach(each -> System.out.println("failed test: " + each));
        System.out.printf("%d passed, %d failed, %d skipped%n", passed, failed.size(), skipped.size());
        System.exit(failed.isEmpty() && passed + skipped.size() > 0 ? 0 : 1);
    }

    private static List<Path> reports() throws Exception {
        try (Stream<Path> files = Files.walk(Path.of("."), 5)) {
            return files.filter(file -> file.toString().matches(".*/target/\\w+-reports/TEST-.*\\.xml")).sorted().toList();
        }
    }

    /** A disabled test has a message, and a failed assumption has a stack trace. */
    private static String reason(Element skip) {
        String text = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
        return text.strip().lines().findFirst().orElse("").replaceFirst("^[\\w.]+Exception: ", "");
    }

    private static List<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index)).toList();
    }
}
