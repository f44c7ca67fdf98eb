package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.input.ScriptClass;
import quorumbook.repl.proof.Answer;

/** Writes each programming exercise's submissions, published answers and base code as the folders of Java files that JPlag reads. */
public final class JplagFolders {
    public static final String NAME = "jplag";

    /**
     * Added to the base code (the code given to all learners), which JPlag refuses if it is shorter than one match, as some starters are.
     * No learner's program has this padding.
     */
    private static final String PADDING = "enum PaddingForJPlag {}\n".repeat(10);

    private JplagFolders() {}

    static Path write(Path out, ClassGrades grades, StoredAttempts attempts) throws IOException {
        Path root = out.resolve(NAME);
        CourseContent content = attempts.content();
        List<Path> written = new ArrayList<>();
        for (LessonId exercise :
                content.exercises().stream().filter(content::asksForProgram).toList()) {
            Map<String, String> programs = new TreeMap<>();
            attempts.submissions(grades, exercise).forEach((result, text) -> programs.put(result.learner(), text));
            if (!programs.isEmpty()) {
                written.addAll(
                        writeExercise(root.resolve(exercise.toString()), new CourseCode(content, exercise), programs));
            }
        }
        written.add(AtomicFiles.write(root.resolve("names.txt"), nameTable(names(grades))));
        Leftovers.remove(root, written);
        return root;
    }

    /** Maps each result's learner key to the person's name. A person may have handed in under several keys. */
    private static Map<String, String> names(ClassGrades grades) {
        Map<String, String> names = new TreeMap<>();
        for (Entry entry : grades.entries()) {
            entry.results().values().forEach(scored -> names.put(scored.result().learner(), entry.name()));
        }
        return names;
    }

    /** Maps folder names to learners' names. Folder names are ASCII, which JPlag opens in any locale, so they lose a Chinese name. */
    static String nameTable(Map<String, String> names) {
        return names.entrySet().stream()
                .map(each -> FileName.of(each.getKey()) + "\t" + each.getValue().replaceAll("\\R|\\t", " ") + "\n")
                .collect(Collectors.joining());
    }

    /** Writes the folders of one exercise. {@code programs} has the submitted texts by learner. */
    static List<Path> writeExercise(Path folder, CourseCode code, Map<String, String> programs) throws IOException {
        List<Path> written = new ArrayList<>();
        for (Map.Entry<String, String> each : programs.entrySet()) {
            written.addAll(writeScripts(
                    folder.resolve("submissions").resolve(FileName.of(each.getKey())), Stream.of(each.getValue())));
        }
        Path published = Files.createDirectories(folder.resolve("published"));
        for (Answer answer : code.answers()) {
            written.addAll(writeScripts(published.resolve(answer.name()), Stream.of(answer.text())));
        }
        Stream<String> base = Stream.concat(code.providedCode(programs.values()), Stream.of(PADDING));
        written.addAll(writeScripts(folder.resolve("base"), base));
        return written;
    }

    private static List<Path> writeScripts(Path folder, Stream<String> scripts) throws IOException {
        List<Path> written = new ArrayList<>();
        for (String source : scripts.flatMap(script -> new ScriptClass(script).files().stream())
                .toList()) {
            written.add(AtomicFiles.write(folder.resolve("Part" + (written.size() + 1) + ".java"), source));
        }
        return written;
    }
}
