package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import quorumbook.repl.file.StoredFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gradescope's metadata about the one submission that an autograder grades. The autograder's script, which Quorumbook exports, copies
 * {@code submission_metadata.json} into the output folder for the format {@code gradescope}.
 */
public record GradescopeMetadata(JsonNode root) {
    /** The name of the copied file. It cannot clash with a learner's folder, whose name never begins with a dot. */
    public static final String FILE = ".submission_metadata.json";

    /** Reads {@link #FILE} if it exists. A file that is not JSON is ignored, because the verdicts must still be written. */
    public static Optional<GradescopeMetadata> in(Path formatFolder) throws IOException {
        Path file = formatFolder.resolve(FILE);
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(new GradescopeMetadata(JsonMapper.shared().readTree(StoredFile.bytes(file))))
                    : Optional.empty();
        } catch (JacksonException e) {
            LoggerFactory.getLogger(GradescopeMetadata.class).warn("{} is ignored.", file, e);
            return Optional.empty();
        }
    }

    /** Returns a copy with the submission's time and first author. */
    public Intake addAuthorAndTime(Intake intake) {
        return intake.with(author(root.path("users").path(0), intake.learner()), intake.revisions())
                .with(new SiteUpload("", time(root.path("created_at"))));
    }

    /** The student who has submitted, or all members of the group. */
    public List<Identity> authors() {
        return root.path("users").valueStream().map(user -> author(user, "")).toList();
    }

    private static Identity author(JsonNode user, String defaultName) {
        return new Identity(
                user.path("name").asString(defaultName),
                Identity.Site.GRADESCOPE,
                user.path("sid").asString(""),
                user.path("email").asString(""));
    }

    /** The assignment's due time, and then each author's due time, which differs if the author has an extension on Gradescope. */
    public List<Arrival> dueTimes() {
        return Stream.concat(Stream.of(root), root.path("users").valueStream())
                .map(each -> time(each.path("assignment").path("due_date")))
                .toList();
    }

    private static Arrival time(JsonNode text) {
        return Arrival.parse(text.asString(""), DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    }
}
