package quorumbook.repl.grading.report;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.i18n.Translator;

/** A digest of all that a learner's page shows. Making a page reads and judges its receipts, so a page with the same digest is kept. */
public final class PageVersion {
    /** Another build may write the same results in another way. */
    private static final String BUILD = build();

    private PageVersion() {}

    private static String build() {
        try {
            URI jar = PageVersion.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI();
            return Files.getLastModifiedTime(Path.of(jar)).toString();
        } catch (IOException | URISyntaxException e) {
            return UUID.randomUUID().toString();
        }
    }

    /** @param heading whatever the page shows besides the results */
    public static String of(String heading, List<Scored> results) {
        StringBuilder content = new StringBuilder(BUILD + Translator.current().language() + heading);
        for (Scored each : results) {
            content.append(List.of(
                    each.result().attempt(),
                    each.result().gradedAt(),
                    each.result().trouble(),
                    each.points(),
                    each.adjustment().labels(),
                    each.adjustment().text()));
        }
        return Sha256.of(content.toString());
    }

    /** The last line of a page's file. */
    static String line(String version) {
        return "<!-- " + version + " -->\n";
    }

    static boolean isOf(Path page, String version) {
        byte[] end = line(version).getBytes(StandardCharsets.US_ASCII);
        try (InputStream in = Files.newInputStream(page)) {
            in.skipNBytes(Math.max(0, Files.size(page) - end.length));
            return Arrays.equals(in.readAllBytes(), end);
        } catch (IOException missing) {
            return false;
        }
    }
}
