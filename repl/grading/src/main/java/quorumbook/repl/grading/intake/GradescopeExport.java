package quorumbook.repl.grading.intake;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import quorumbook.labs.kit.Message;
import quorumbook.repl.file.SavedText;

/** The authors and times in the file that comes with Gradescope's export of all submissions. */
record GradescopeExport(Map<String, Node> submissions) {
    static final String FILE = "submission_metadata.yml";

    private static final int MAX_BYTES = 256 << 20;
    private static final Pattern KEY = Pattern.compile("submission_\\d+:|  :\\w+:");
    private static final Pattern WANTED_KEY = Pattern.compile("submission_|  :submitters:|  :created_at:");

    /** @throws IllegalArgumentException if the file cannot be read, because nothing else says whose the work is */
    static GradescopeExport read(Item file) {
        try {
            String text = wantedLines(file.bytes(MAX_BYTES));
            LoadSettings settings = LoadSettings.builder()
                    .setCodePointLimit(MAX_BYTES)
                    .setMaxAliasesForCollections(100_000)
                    .build();
            return new GradescopeExport(new Compose(settings)
                    .composeString(text)
                    .map(GradescopeExport::fields)
                    .orElseThrow(() -> new Refusal("It is empty.")));
        } catch (IOException | YamlEngineException e) {
            throw new IllegalArgumentException(
                    Message.of(
                            "{0} cannot be read, so it is not known whose the submissions are. Export them from Gradescope again. The cause: {1}",
                            FILE, Names.printable(String.valueOf(e.getMessage()))),
                    e);
        }
    }

    /**
     * Leaves out the autograder's results, which are most of the file, and have escapes that only Ruby's YAML reads. Also leaves out the
     * lines of three dots, which end the document although more submissions follow.
     */
    private static String wantedLines(byte[] file) throws IOException {
        StringBuilder text = new StringBuilder();
        boolean isWanted = false;
        try (BufferedReader lines = new BufferedReader(new StringReader(SavedText.decode(file)))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                isWanted =
                        KEY.matcher(line).lookingAt() ? WANTED_KEY.matcher(line).lookingAt() : isWanted;
                if (isWanted && !line.strip().equals("...")) {
                    text.append(line.replaceAll("\\\\[LP]", " ")).append('\n');
                }
            }
        }
        return text.toString();
    }

    List<Identity> authors(String submission) {
        return fields(submissions.get(submission)).get(":submitters") instanceof SequenceNode submitters
                ? submitters.getValue().stream()
                        .map(GradescopeExport::fields)
                        .map(each -> new Identity(
                                text(each.get(":name")),
                                Identity.Site.GRADESCOPE,
                                text(each.get(":sid")),
                                text(each.get(":email"))))
                        .toList()
                : List.of();
    }

    Arrival time(String submission) {
        String time = text(fields(submissions.get(submission)).get(":created_at"));
        return Arrival.parse(time.replaceFirst("\\.\\d+", ""), "uuuu-MM-dd HH:mm:ss XXX", Locale.ROOT);
    }

    private static Map<String, Node> fields(@Nullable Node node) {
        Map<String, Node> fields = new HashMap<>();
        if (node instanceof MappingNode mapping) {
            mapping.getValue().forEach(each -> fields.put(text(each.getKeyNode()), each.getValueNode()));
        }
        return fields;
    }

    /** Ruby writes a text that it does not know to be UTF-8 in Base64. */
    private static String text(@Nullable Node node) {
        if (!(node instanceof ScalarNode scalar)
                || (scalar.isPlain() && scalar.getValue().matches("~|null"))) {
            return "";
        }
        return scalar.getTag().getValue().endsWith("binary")
                ? new String(Base64.getMimeDecoder().decode(scalar.getValue()), StandardCharsets.UTF_8)
                : scalar.getValue();
    }
}
