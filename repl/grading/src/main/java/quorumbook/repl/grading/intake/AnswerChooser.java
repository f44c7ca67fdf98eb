package quorumbook.repl.grading.intake;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.intake.Inventory.Found;

/**
 * Chooses the file that answers each exercise from an {@link Inventory}, and lists its assumptions as remarks for the teacher. The rule is
 * in docs/teaching/course-sites.md.
 */
final class AnswerChooser {
    private static final int MAX_NAMES = 3;

    private final Inventory inventory;
    private final Collection<String> exercises;
    private final List<String> remarks = new ArrayList<>();
    private final Map<String, Handed> handed = new LinkedHashMap<>();

    /** How well a file's name and folder match an exercise, from best to worst. A track is the first part of an exercise's id. */
    private enum Rank {
        IN_ITS_TRACK,
        EXACT_NAME,
        WHOLE_PROJECT,
        NEAR_NAME,
        DOCUMENT
    }

    AnswerChooser(Inventory inventory, Collection<String> exercises) {
        this.inventory = inventory;
        this.exercises = exercises;
        remarks.addAll(inventory.remarks());
        for (String exercise : exercises) {
            choose(exercise).ifPresent(each -> handed.put(exercise, each));
        }
        Stream.concat(inventory.obstacles().stream(), handed.values().stream())
                .map(Handed::why)
                .filter(why -> !why.isEmpty())
                .distinct()
                .forEach(remarks::add);
        if (handed.isEmpty()
                && inventory.files().stream()
                        .allMatch(file -> file.name().exercise().isEmpty())) {
            remarks.add(
                    inventory.hasUntouchedStarters()
                            ? "Nothing was handed in: no class of the IDE project was changed."
                            : "Nothing was handed in: it has no .jsh or .java file.");
        } else if (!unnamed().isEmpty()
                && handed.values().stream().allMatch(Handed.Text.class::isInstance)
                && !inventory.exercises().isEmpty()) {
            remarks.add(Texts.of("Not graded, because no exercise has that name: {0}.", names(unnamed())));
        }
    }

    Map<String, Handed> handed() {
        return handed;
    }

    List<String> remarks() {
        return remarks;
    }

    private Optional<Handed> choose(String exercise) {
        List<Found> candidates = inventory.files().stream()
                .filter(file -> file.name().answers(exercise))
                .toList();
        if (!candidates.isEmpty()) {
            Rank best = candidates.stream()
                    .map(file -> rank(file, exercise))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            return Optional.of(take(
                    exercise,
                    outermost(candidates.stream()
                            .filter(file -> rank(file, exercise) == best)
                            .toList()),
                    candidates));
        }
        List<Found> unnamed = unnamed();
        if (exercises.size() == 1
                && unnamed.size() == 1
                && inventory.exercises().isEmpty()) {
            return Optional.of(take(exercise, unnamed, unnamed));
        }
        return inventory.obstacles().stream()
                .findFirst()
                .or(() -> unnamed.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Handed.Unopened(Texts.of(
                                "No exercise has the name of {0}. Rename it if it is an answer.", names(unnamed)))));
    }

    /**
     * The files that may be answers but are not named after an exercise. If the submission has code that is named after an exercise, only
     * files with ".jsh" in their name count.
     */
    private List<Found> unnamed() {
        boolean hasAnswers = !inventory.exercises().isEmpty();
        List<Found> all = inventory.files().stream()
                .filter(file -> file.name().exercise().isEmpty())
                .filter(file -> !hasAnswers
                        || file.path()
                                .get(file.path().size() - 1)
                                .toLowerCase(Locale.ROOT)
                                .contains(".jsh"))
                .toList();
        List<Found> code = all.stream()
                .filter(file -> file.name().form() == AnswerName.Form.CODE)
                .toList();
        return code.isEmpty() ? all : code;
    }

    private static Rank rank(Found file, String exercise) {
        if (file.name().form() == AnswerName.Form.DOCUMENT) {
            return Rank.DOCUMENT;
        }
        if (!file.name().isExact()) {
            return Rank.NEAR_NAME;
        }
        if (file.name().isProject()) {
            return Rank.WHOLE_PROJECT;
        }
        int steps = file.path().size();
        return steps > 1 && file.path().get(steps - 2).equalsIgnoreCase(AnswerName.trackOf(exercise))
                ? Rank.IN_ITS_TRACK
                : Rank.EXACT_NAME;
    }

    /**
     * Breaks a tie. Starting at the folder that all these files share, it prefers a file directly in that folder or in the subfolder for
     * the exercise's track, and then a file under "submission". If there is no such file, it returns all the files.
     */
    private static List<Found> outermost(List<Found> equal) {
        List<String> first = equal.get(0).path();
        int shared = 0;
        while (isShared(equal, first, shared)) {
            shared++;
        }
        int sharedDepth = shared;
        int minDepth = equal.stream().mapToInt(file -> file.path().size()).min().orElseThrow();
        List<Found> direct = equal.stream()
                .filter(file -> file.path().size() == minDepth
                        && minDepth <= sharedDepth + 2
                        && isDirectlyIn(file, sharedDepth))
                .toList();
        List<Found> submitted = equal.stream()
                .filter(file -> file.path().get(sharedDepth).equalsIgnoreCase("submission"))
                .toList();
        return Stream.of(direct, submitted, equal)
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static boolean isShared(List<Found> files, List<String> first, int step) {
        return files.stream()
                .allMatch(file ->
                        step < file.path().size() - 1 && file.path().get(step).equals(first.get(step)));
    }

    private static boolean isDirectlyIn(Found file, int sharedDepth) {
        return file.path().size() == sharedDepth + 1
                || file.name()
                        .exercise()
                        .map(AnswerName::trackOf)
                        .filter(file.path().get(sharedDepth)::equalsIgnoreCase)
                        .isPresent();
    }

    private Handed take(String exercise, List<Found> best, List<Found> all) {
        Found chosen = best.get(0);
        if (best.stream().anyMatch(other -> !other.content().equals(chosen.content()))) {
            return new Handed.Unopened(Texts.of(
                    "There is more than one {0}: {1}. Keep one of them; if they are different people's, give the folder around them by itself.",
                    exercise, names(best)));
        }
        Handed content = chosen.content().orElseThrow();
        if (content instanceof Handed.Text) {
            if (!Set.of(Rank.IN_ITS_TRACK, Rank.EXACT_NAME, Rank.WHOLE_PROJECT).contains(rank(chosen, exercise))) {
                remarks.add(Texts.of("{0} is graded as {1}.", chosen.shown(), exercise));
            }
            remarks.addAll(chosen.assumptions());
        }
        List<Found> others = all.stream()
                .filter(other -> !other.content().equals(chosen.content()))
                .toList();
        if (!others.isEmpty()) {
            remarks.add(Texts.of("For {0}, {1} is taken, and not {2}.", exercise, chosen.shown(), names(others)));
        }
        return content;
    }

    private static String names(List<Found> files) {
        String some = files.stream().limit(MAX_NAMES).map(Found::shown).collect(Collectors.joining(", "));
        return files.size() > MAX_NAMES ? Texts.of("{0} and {1} more", some, files.size() - MAX_NAMES) : some;
    }
}
