package quorumbook.repl.grading.roster;

import java.text.Normalizer;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;

/**
 * One row of a roster. A value that the roster does not have is an empty string.
 *
 * @param line the row's line number in the roster file
 * @param canvasId Canvas's own user id
 * @param participant Moodle's number for this student in one assignment
 */
public record Student(long line, String name, String canvasId, String participant, Map<Column, String> cells) {
    private static final Pattern SPECIAL_CHARACTERS = Pattern.compile("amp;|[&<>\"`|':\\\\/_\\s]");
    private static final List<DateTimeFormatter> TIME_FORMATS = List.of(
            DateTimeFormatter.ofPattern("EEEE, [d MMMM][MMMM d,] uuuu, h:mm a", Locale.US),
            DateTimeFormatter.ofPattern("EEEE, [d MMMM][MMMM d,] uuuu, H:mm", Locale.US),
            DateTimeFormatter.ofPattern("EEEE, d. MMMM uuuu, H:mm", Locale.GERMAN));

    public Student {
        cells = Map.copyOf(cells);
    }

    public String cell(Column column) {
        return cells.getOrDefault(column, "");
    }

    /** The institution's student number. */
    public String number() {
        return cell(Column.NUMBER);
    }

    public String login() {
        return cell(Column.LOGIN);
    }

    public String email() {
        return cell(Column.EMAIL);
    }

    /** Parses a cell with a time, as Moodle's English or German grading worksheet writes it. */
    public Arrival time(Column column) {
        return time(cell(column));
    }

    static Arrival time(String cell) {
        String text = cell.replaceAll("\\p{Zs}+", " ").strip();
        return TIME_FORMATS.stream()
                .filter(any -> text.contains(":"))
                .map(format -> Arrival.parse(text, format))
                .filter(time -> !time.equals(Arrival.UNKNOWN))
                .findFirst()
                .orElse(Arrival.UNKNOWN);
    }

    /** The group's name, normalised for comparison with Moodle's download, which omits some special characters. */
    public String group() {
        return groupOf(cell(Column.GROUP));
    }

    /** @param folder the group's folder name in Moodle's download, where {@code &} has become {@code amp;} */
    public static String groupOf(String folder) {
        return SPECIAL_CHARACTERS
                .matcher(Normalizer.normalize(folder, Normalizer.Form.NFC))
                .replaceAll("");
    }

    /** Whether this row comes from a Moodle worksheet for anonymous marking. */
    public boolean isAnonymous() {
        return !participant.isEmpty() && label().equals(cell(Column.ID));
    }

    /**
     * Whether the name on a Moodle upload may be this student's. The upload's number alone does not show that, because it may be a group's
     * id. One shared word is enough, as the student may have a new family name. One shared letter or Chinese character is not, as in
     * "Team A" and "Ana A. Berg". An anonymous upload has a participant's number.
     */
    public boolean mayBeAuthorOf(Identity upload) {
        List<String> words = Spelling.parts(name);

        List<String> shared =
                Spelling.parts(upload.name()).stream().filter(words::contains).toList();
        boolean hasWholeName = !words.isEmpty() && shared.equals(words);
        boolean sharesSeveralLetters = String.join("", shared).length() > 1;
        return upload.hidesName() || hasWholeName || sharesSeveralLetters;
    }

    /** Whether the name on an upload to Canvas is this student's. Canvas gives a group's upload the id of a member, and the group's name. */
    public static boolean hasNameIn(String name, Identity upload) {
        String letters = Spelling.letters(upload.name());
        return Spelling.rotations(name).stream().anyMatch(each -> each.contains(letters) || letters.contains(each));
    }

    /** Whether this is the "Test Student" that Canvas adds for its student view. */
    public boolean isTestStudent() {
        return !canvasId.isEmpty() && Spelling.rotations(name).contains("teststudent");
    }

    /** The name, or an id if the roster has no name. */
    public String label() {
        return Stream.of(name, login(), email(), number(), cell(Column.ID))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The keys (names in the results) of the submissions that the teacher has assigned to this student. */
    List<String> keys() {
        return Stream.of(cell(Column.KEYS).split("[\\s,;]+", -1))
                .filter(key -> !key.isEmpty())
                .toList();
    }
}
