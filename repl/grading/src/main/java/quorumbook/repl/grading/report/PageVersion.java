package quorumbook.repl.grading.report;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.i18n.Translator;

/** A digest of a learner page's content. Rendering reads and judges receipts, so a page with an unchanged digest is not rendered again. */
public final class PageVersion {
    /** Part of the digest, because another build of Quorumbook may render the same results differently. */
    private static final String BUILD = build();

    private static final int HEAD_BYTES = 1024;

    private PageVersion() {}

    private static String build() {
        try {
            URI jar = PageVersion.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI();
            Path file = Path.of(jar);
            // The files of a release package have a fixed time, so only the jar's name and size distinguish two
            // releases.
            return file.getFileName() + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
        } catch (IOException | URISyntaxException e) {
            return UUID.randomUUID().toString();
        }
    }

    /** @param heading the page's content other than the results, such as the learner's name */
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
        return DigestUtils.sha256Hex(content.toString());
    }

    static String insertIntoHead(String page, String version) {
        return page.replaceFirst("<title>", element(version) + "\n<title>");
    }

    static boolean hasVersion(Path page, String version) {
        try (InputStream in = Files.newInputStream(page)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8).contains(element(version));
        } catch (IOException missing) {
            return false;
        }
    }

    private static String element(String version) {
        return "<meta name=\"version\" content=\"" + version + "\"/>";
    }
}
