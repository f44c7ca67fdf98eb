package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What one learner handed in.
 *
 * @param learner the name of the folder or zip made harmless: fit for a file's name, a table and a page
 * @param exercises by their id, in the order in which they were asked for; what was not handed in is absent
 * @param remarks sentences for the teacher: what the folder was called, what was not taken and why
 */
public record Intake(String learner, Identity identity, Map<String, Handed> exercises, List<String> remarks) {
    private static final Pattern OTHER_ARCHIVE = Pattern.compile("(?is).*\\.(rar|7z|tar|gz|tgz|bz2|xz|zst|jar|war)");

    public Intake {
        exercises = Collections.unmodifiableMap(new LinkedHashMap<>(exercises));
        remarks = List.copyOf(remarks);
    }

    public Intake(String learner, Map<String, Handed> exercises, List<String> remarks) {
        this(learner, Identity.named(learner), exercises, remarks);
    }

    /**
     * Opens one submission: a folder, a git checkout, or a zip; also a folder in which some of these lie beside other things.
     * Never throws for what is in it; what is wrong with it is said exercise by exercise. A link is not followed. Upper and
     * lower case are the same in the names of files.
     *
     * @param exercises ids such as {@code zookeeper/tree}: only {@code zookeeper/tree.jsh} or {@code .java} is taken
     * @param known all exercises there are: by them is found where in the submission the answers are
     */
    public static Intake of(Path submission, Collection<String> exercises, Collection<String> known) {
        List<String> remarks = new ArrayList<>();
        String name = nameOf(submission);
        String learner = Names.key(name);
        if (!learner.equals(name)) {
            remarks.add("Handed in as '" + Names.shown(name) + "', called " + learner + " here.");
        }
        return new Intake(learner, Identity.named(name), opened(submission, exercises, known, remarks), remarks);
    }

    private static Map<String, Handed> opened(
            Path submission, Collection<String> exercises, Collection<String> known, List<String> remarks) {
        Handed why;
        String name = Names.shown(nameOf(submission));
        try {
            if (!Files.isSymbolicLink(submission)) {
                return new Contents(exercises, known, remarks).of(submission);
            }
            why = new Handed.Unread(name + " is a link, which is not followed; give what it leads to.");
        } catch (Refusal e) {
            why = new Handed.Unopened(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            why = Collecting.handed(e, name);
        }
        remarks.add(why.why());
        return Contents.all(exercises, why);
    }

    /** The same with what lies in a zip of that name beside it. */
    Intake with(Intake zipped, String zip, Collection<String> asked) {
        List<String> more = new ArrayList<>(exercises.isEmpty() ? zipped.remarks : remarks);
        Map<String, Map<String, Handed>> places = new LinkedHashMap<>();
        places.put("the folder beside it", exercises);
        places.put(zip, zipped.exercises);
        return new Intake(learner, new Contents(asked, asked, more).together(places), more);
    }

    /** The same of another name, since somebody else has this one. */
    Intake called(String other, String why) {
        List<String> more = new ArrayList<>(remarks);
        more.add(why);
        return new Intake(other, identity, exercises, more);
    }

    /** What {@code /submit} writes has no learner's name: that is on the folder around it. */
    private static String nameOf(Path submission) {
        Path path = submission.toAbsolutePath().normalize();
        String whole = fileName(path);
        String name = isCalledZip(whole) && !Files.isDirectory(submission)
                ? whole.substring(0, whole.length() - ".zip".length())
                : whole;
        String around = fileName(path.getParent());
        return name.equalsIgnoreCase("submission") && !around.isEmpty() ? around : name;
    }

    private static String fileName(@Nullable Path path) {
        return path == null || path.getFileName() == null
                ? ""
                : path.getFileName().toString();
    }

    static boolean isCalledZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    static boolean isZip(byte[] bytes) {
        return bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K';
    }

    static boolean isOtherArchive(String name) {
        return OTHER_ARCHIVE.matcher(name).matches();
    }

    /** Whether it may be a submission that somebody has packed, in a way that is opened or not. */
    static boolean isArchive(Path file) {
        String name = fileName(file);
        try {
            return isCalledZip(name) || isOtherArchive(name) || isZip(file);
        } catch (IOException e) {
            return true; // opened as a submission, it says why it cannot be read
        }
    }

    /** Whether the file begins as zips do, whatever it is called. */
    static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return isZip(in.readNBytes(4));
        }
    }
}
