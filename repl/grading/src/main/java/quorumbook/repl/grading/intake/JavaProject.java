package quorumbook.repl.grading.intake;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.intake.Inventory.Found;
import quorumbook.repl.input.JavaFile;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.input.StarterMark;

/** Collects the Java source files of one submission, and joins each solution with the helper classes that it uses into one text. */
final class JavaProject {
    private static final int MAX_CHARACTERS = 8 << 20;

    private final Map<List<String>, String> sources = new HashMap<>();
    private final Set<List<String>> helpers = new HashSet<>();
    private long characters;

    /** Whether the file should be read as a possible helper class, even if it answers no exercise that is being graded. */
    boolean wants(String name) {
        return name.endsWith(JavaFile.SUFFIX) && characters < MAX_CHARACTERS;
    }

    void add(List<String> path, Handed content) {
        if (content instanceof Handed.Text text) {
            sources.put(path, text.text());
            characters += text.text().length();
        }
    }

    boolean hasUntouchedFiles() {
        return sources.values().stream().anyMatch(StarterMark::isUntouched);
    }

    /**
     * Joins each solution with its helper classes. Drops the starter files that the learner has not changed. Also drops the helper classes
     * of generated solution files, because a helper may be named like an exercise.
     */
    List<Found> solutions(List<Found> files) {
        List<Found> joined = files.stream()
                .filter(file -> !StarterMark.isUntouched(textOf(file)))
                .map(this::withHelpers)
                .toList();
        return joined.stream()
                .filter(file -> isGenerated(file) || !helpers.contains(file.path()))
                .toList();
    }

    /** Prefers the file's own content to a lookup by path, because a zip may hold two files with the same name. */
    private String textOf(Found file) {
        return file.content()
                .map(each -> each instanceof Handed.Text text ? text.text() : "")
                .orElseGet(() -> sources.getOrDefault(file.path(), ""));
    }

    private static String nameOf(Found file) {
        return file.path().get(file.path().size() - 1);
    }

    private static boolean isGenerated(Found file) {
        return file.name().exercise().isPresent() && nameOf(file).endsWith(AnswerName.SOLUTION + JavaFile.SUFFIX);
    }

    private Found withHelpers(Found file) {
        String own = textOf(file);
        if (own.isEmpty() || (file.content().isEmpty() && !isGenerated(file))) {
            return file;
        }
        if (characters > 4L * MAX_CHARACTERS) {
            return with(file, new Handed.Unopened("Not all of the submission was read: it holds too much Java."));
        }
        String text = SolutionFiles.submission(nameOf(file), own, relative -> helper(file, relative));
        characters += text.length();
        return with(
                file,
                text.length() > SubmittedText.MAX_BYTES
                        ? new Handed.Refused(Texts.of(
                                "{0} and the classes that it uses are larger than {1}.",
                                file.shown(), Item.size(SubmittedText.MAX_BYTES)))
                        : Handed.Text.of(text));
    }

    private static Found with(Found file, Handed content) {
        return new Found(file.path(), file.name(), file.content().map(before -> content), file.assumptions());
    }

    private Optional<String> helper(Found solution, List<String> relative) {
        int up = Collections.frequency(relative, "..");
        if (up >= solution.path().size()) {
            return Optional.empty();
        }
        List<String> path =
                new ArrayList<>(solution.path().subList(0, solution.path().size() - 1 - up));
        path.addAll(relative.subList(up, relative.size()));
        if (isGenerated(solution) && sources.containsKey(path)) {
            helpers.add(path);
        }
        return Optional.ofNullable(sources.get(path));
    }
}
