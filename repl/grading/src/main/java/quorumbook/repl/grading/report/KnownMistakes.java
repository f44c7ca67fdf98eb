package quorumbook.repl.grading.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.file.AnswerComment;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.proof.Fingerprint;
import quorumbook.repl.proof.MistakeDigest;

/**
 * Names a learner's mistake by comparing its failed checks (its {@link Fingerprint}) with those of the course's wrong answers. The wrong
 * answers are read from {@code <track>/<exercise>/wrong/*.jsh}, each with its approved output in a {@code .page.txt} file.
 */
public final class KnownMistakes {
    /** The most wrong answers with the same evidence that are listed by name. */
    public static final int MAX_LISTED = 3;

    private static final String CAUGHT_BY = "// caught by:";
    private static final Pattern PREDICTION = Pattern.compile("(?m)^/predict (\\S+) (.+)");
    private static final String ANSWER_EXTENSION = ".jsh";
    private static final String PAGE_EXTENSION = ".page.txt";

    /** By exercise and then by fingerprint. Several wrong answers share a fingerprint if the checks cannot distinguish them. */
    private final Map<String, Map<Fingerprint, List<Mistake>>> mistakes = new ConcurrentHashMap<>();

    /** By exercise. A folder is read when it is first needed, because most runs grade only a few exercises. */
    private final Map<String, Path> folders;

    private KnownMistakes(Map<String, Path> folders) {
        this.folders = folders;
    }

    /**
     * One of the course's wrong answers.
     *
     * @param name describes the mistake, such as {@code one-replica}
     * @param caughtBy the id of the check that this answer fails
     * @param why the author's sentence on what is wrong with the answer; may be empty
     * @param predictions by question, the predictions that differ from the model answer's
     */
    public record Mistake(String name, String caughtBy, String why, Map<String, String> predictions) {
        /** Counts this mistake's wrong predictions that the learner has made too. "2" and "zk2" are the same answer. */
        public long countSharedPredictions(Map<String, String> answers) {
            return predictions.entrySet().stream()
                    .filter(each ->
                            normalised(each.getValue()).equals(normalised(answers.getOrDefault(each.getKey(), ""))))
                    .count();
        }

        private static String normalised(String answer) {
            return answer.toLowerCase(Locale.ROOT).replaceAll("(zk|kafka)(?=\\d)", "");
        }

        /** Whether a learner might write this answer. The answers w1 to w8 only test the grader, with an empty file or endless output. */
        public boolean isRealistic() {
            return !name.matches("w\\d+-.*|starter-unchanged|only-.*-the-lesson.*");
        }
    }

    /** @throws IllegalArgumentException if the folder holds no wrong answer, which suggests that the path is wrong */
    public static KnownMistakes in(Path folder) {
        Map<String, Path> folders = new LinkedHashMap<>();
        for (Path track : children(folder)) {
            for (Path exercise : children(track)) {
                Path wrong = exercise.resolve("wrong");
                if (children(wrong).stream().anyMatch(file -> file.toString().endsWith(PAGE_EXTENSION))) {
                    folders.put(track.getFileName() + "/" + exercise.getFileName(), wrong);
                }
            }
        }
        if (folders.isEmpty()) {
            throw new IllegalArgumentException("There are no wrong answers in " + folder
                    + ". Name the folder of answers, which has zookeeper/tree/wrong in it, or none.");
        }
        return new KnownMistakes(folders);
    }

    /** Combines these mistakes with the mistakes of further exercises. */
    public KnownMistakes and(KnownMistakes more) {
        Map<String, Path> all = new LinkedHashMap<>(folders);
        all.putAll(more.folders);
        return new KnownMistakes(all);
    }

    private static List<Path> children(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the answers in " + folder, e);
        }
    }

    private Map<Fingerprint, List<Mistake>> ofExercise(String exercise) {
        return mistakes.computeIfAbsent(exercise, id -> {
            Path folder = folders.get(id);
            try {
                return folder == null ? Map.of() : of(folder);
            } catch (UncheckedIOException e) {
                // Continue without names for the mistakes. The pages still list the checks that fail.
                Unexpected.log("The wrong answers of " + id + " cannot be read.", e);
                return Map.of();
            }
        });
    }

    private static Map<Fingerprint, List<Mistake>> of(Path folder) {
        Map<Fingerprint, List<Mistake>> byFingerprint = new LinkedHashMap<>();
        Map<Mistake, Integer> lengths = new HashMap<>();
        Path modelAnswerFile = folder.resolveSibling("answer.jsh");
        String modelAnswer = Files.isRegularFile(modelAnswerFile) ? text(modelAnswerFile) : "";
        for (Path file : children(folder)) {
            String name = file.getFileName().toString();
            Path page = file.resolveSibling(name.replace(ANSWER_EXTENSION, PAGE_EXTENSION));
            if (name.endsWith(ANSWER_EXTENSION) && Files.isRegularFile(page)) {
                String text = text(file);
                Mistake mistake = mistake(name.replace(ANSWER_EXTENSION, ""), text, modelAnswer);
                lengths.put(
                        mistake,
                        text.lines()
                                .filter(line -> !line.startsWith("//"))
                                .mapToInt(String::length)
                                .sum());
                byFingerprint
                        .computeIfAbsent(Fingerprint.ofPage(text(page)), fingerprint -> new ArrayList<>())
                        .add(mistake);
            }
        }
        byFingerprint.remove(new Fingerprint(List.of()));
        // If too many mistakes share a fingerprint to list, put the shortest realistic program first, as it shows the
        // mistake most plainly.
        byFingerprint.values().stream()
                .filter(similarMistakes -> similarMistakes.size() > MAX_LISTED)
                .forEach(similarMistakes ->
                        similarMistakes.sort(Comparator.comparing((Mistake each) -> !each.isRealistic())
                                .thenComparingInt(each -> lengths.getOrDefault(each, 0))));
        return byFingerprint;
    }

    /**
     * The mistake that represents a group too large to list. Empty for a small group, and if at least half of the mistakes are unrealistic:
     * such a group fails like an empty answer, so any name would mislead.
     */
    public static Optional<Mistake> typical(List<Mistake> similarMistakes) {
        long realistic = similarMistakes.stream().filter(Mistake::isRealistic).count();
        return similarMistakes.size() > MAX_LISTED && 2 * realistic > similarMistakes.size()
                ? Optional.of(similarMistakes.get(0))
                : Optional.empty();
    }

    private static String text(Path file) {
        try {
            return SavedText.read(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }

    /** Parses a wrong answer. Its first line names the check that catches it, and the comment below that describes the mistake. */
    private static Mistake mistake(String name, String text, String modelAnswer) {
        List<String> comment =
                text.lines().takeWhile(line -> line.startsWith("//")).toList();
        String caughtBy = comment.stream()
                .filter(line -> line.startsWith(CAUGHT_BY))
                .map(line -> line.substring(CAUGHT_BY.length()).strip())
                .findFirst()
                .orElse("");
        return new Mistake(name, caughtBy, AnswerComment.description(text), wrongPredictions(text, modelAnswer));
    }

    private static Map<String, String> wrongPredictions(String text, String modelAnswer) {
        Map<String, String> wrong = predictions(text);
        wrong.entrySet().removeAll(predictions(modelAnswer).entrySet());
        return wrong;
    }

    private static Map<String, String> predictions(String text) {
        Map<String, String> last = new HashMap<>();
        PREDICTION
                .matcher(text)
                .results()
                .forEach(line -> last.put(line.group(1), line.group(2).strip()));
        return last;
    }

    /** The wrong answers of an exercise, by their {@link MistakeDigest}. */
    public Map<String, List<Mistake>> byDigest(String exercise) {
        Map<String, List<Mistake>> found = new LinkedHashMap<>();
        ofExercise(exercise)
                .forEach((fingerprint, similarMistakes) ->
                        found.put(MistakeDigest.of(fingerprint), List.copyOf(similarMistakes)));
        return found;
    }

    /** The wrong answers that fail the same checks as this result, with the same evidence. The list may be empty. */
    List<Mistake> matching(AttemptResult result) {
        Map<Fingerprint, List<Mistake>> byFingerprint = ofExercise(result.exercise());
        List<Fingerprint.Failed> failed = result.checks().stream()
                .filter(check -> check.verdict() == Outcome.FAIL)
                .map(check -> Fingerprint.Failed.of(check.id(), check.expected(), check.actual()))
                .toList();
        // A wrong answer's approved output ends at the trial's failure, but a run for partial credit may add later
        // failures. So try prefixes too.
        boolean wasScored =
                result.checks().stream().anyMatch(check -> check.shares().isPresent());
        int fewest = wasScored ? 1 : failed.size();
        for (int count = failed.size(); count >= fewest; count--) {
            List<Mistake> similarMistakes = byFingerprint.get(new Fingerprint(failed.subList(0, count)));
            if (similarMistakes != null) {
                return similarMistakes;
            }
        }
        return List.of();
    }
}
