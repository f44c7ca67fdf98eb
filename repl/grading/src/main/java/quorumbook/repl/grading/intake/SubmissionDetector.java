package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Decides whether a folder is one learner's submission, or holds the submissions of many learners. */
record SubmissionDetector(Collection<String> knownExercises) {
    /** Whether the item is a folder or an archive that contains an answer, at any depth. */
    boolean containsAnswers(Item item) {
        return !exercisesIn(item).isEmpty();
    }

    private Set<String> exercisesIn(Item item) {
        return item.kind() == Item.Kind.FOLDER || Archives.isArchive(item.name())
                ? Inventory.of(List.of(item), knownExercises, List.of()).exercises()
                : Set.of();
    }

    /** Whether two items have answers to the same exercise. That indicates two learners, not one learner's weekly folders. */
    boolean shareAnExercise(List<Item> items) {
        Set<String> seen = new HashSet<>();
        return items.stream().flatMap(item -> exercisesIn(item).stream()).anyMatch(exercise -> !seen.add(exercise));
    }

    /** @param entries everything in the folder, hidden or not */
    boolean isOneSubmission(List<Item> entries) {
        if (Inventory.isWorkbook(entries)) {
            return true;
        }
        List<Item> visible = entries.stream().filter(Item::isVisible).toList();
        boolean hasSubmitOutput = visible.stream().anyMatch(child -> isSubmitOutput(child) && containsAnswers(child));
        List<Item> submissionParts =
                visible.stream().filter(this::isPartOfOneSubmission).toList();
        boolean hasGitOrTrackFolder =
                entries.stream().anyMatch(child -> child.name().equals(".git") || isTrack(child));
        if (submissionParts.isEmpty() && !hasGitOrTrackFolder) {
            // Any other folder or archive could be another learner's, and then this is a class's folder.
            return hasSubmitOutput
                    && visible.stream()
                            .filter(child -> !isSubmitOutput(child))
                            .allMatch(child -> child.kind() == Item.Kind.FILE && !Archives.isArchive(child.name()));
        }
        // Tolerate a few other answers: a learner may keep drafts beside the track folders, and a learner in a class
        // may have a track's name.
        long allowedOtherAnswers = Math.max(
                submissionParts.isEmpty() ? 0 : 1,
                submissionParts.stream().filter(this::isTrack).count());
        return visible.stream()
                        .filter(child -> !submissionParts.contains(child))
                        .filter(child -> !(hasSubmitOutput
                                && child.name().toLowerCase(Locale.ROOT).startsWith("submission")))
                        .filter(child -> containsAnswers(child) || isAnswerWithLearnerName(child))
                        .limit(allowedOtherAnswers + 1)
                        .count()
                <= allowedOtherAnswers;
    }

    /** Whether the item is an answer with a learner's name, such as {@code ana_tree.jsh}. {@code tree (1).jsh} has no such name. */
    private boolean isAnswerWithLearnerName(Item item) {
        AnswerName name = AnswerName.of(item.name(), "", knownExercises);
        return name.form() == AnswerName.Form.CODE
                && name.exercise().isPresent()
                && AnswerName.learnerName(item.name(), knownExercises)
                        .codePoints()
                        .anyMatch(Character::isLetter);
    }

    /** True for a file named exactly after an exercise, a track's folder with such a file, and a {@code src} folder with answers. */
    private boolean isPartOfOneSubmission(Item child) {
        if (child.kind() != Item.Kind.FOLDER) {
            return AnswerName.of(child.name(), "", knownExercises).isExact();
        }
        try {
            return child.name().equals("src")
                    ? containsAnswers(child)
                    : isTrack(child)
                            && child.children().stream()
                                    .anyMatch(file -> AnswerName.of(file.name(), child.name(), knownExercises)
                                            .isExact());
        } catch (IOException e) {
            return false; // reported when the submission is opened
        }
    }

    private boolean isTrack(Item item) {
        return knownExercises.stream().map(AnswerName::trackOf).anyMatch(item.name()::equalsIgnoreCase);
    }

    /** Whether the item has the name of the folder or archive that {@code /submit} writes. */
    private static boolean isSubmitOutput(Item item) {
        return Archives.withoutExtension(item.name()).equalsIgnoreCase("submission");
    }
}
