package quorumbook.repl.grading.imports;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;

/** Finds the uploads that another download or worksheet of the same assignment contradicts. */
final class Contradictions {
    private final Imports imports;
    private final MoodleClass moodle;
    private final Map<List<String>, List<HandIn>> byAnswer;

    /** The numbers of the imports that have an upload, by its fingerprint and the exercise. */
    private final Map<List<String>, Set<Integer>> importsOfUpload = new HashMap<>();

    private final Map<Integer, Long> lastCanvasFile = new HashMap<>();

    Contradictions(List<HandIn> downloaded, Imports imports, MoodleClass moodle) {
        this.imports = imports;
        this.moodle = moodle;
        byAnswer = downloaded.stream().collect(Collectors.groupingBy(HandIn::learnerAndExercise));
        for (HandIn each : downloaded) {
            if (site(each) == Identity.Site.CANVAS) {
                each.positions()
                        .forEach(file -> lastCanvasFile.merge(each.source().number(), file, Math::max));
            } else if (site(each) == Identity.Site.GRADESCOPE) {
                importsOfUpload
                        .computeIfAbsent(uploadAndExercise(each), any -> new HashSet<>())
                        .add(each.source().number());
            }
        }
    }

    /** Returns a sentence that says what speaks against this hand-in. */
    Optional<String> against(HandIn handIn) {
        List<HandIn> versions = byAnswer.getOrDefault(handIn.learnerAndExercise(), List.of());
        if (site(handIn) == Identity.Site.GRADESCOPE && lacksAuthorElsewhere(handIn, versions)) {
            return Optional.of(Message.of("Another download has this submission without that student."));
        }
        if (site(handIn) == Identity.Site.MOODLE && moodle.wasRemoved(handIn.upload(), handIn.source())) {
            return Optional.of(Message.of("A later worksheet has no submission in its place."));
        }
        if (site(handIn) == Identity.Site.CANVAS && versions.stream().anyMatch(other -> isLateIn(other, handIn))) {
            return Optional.of(Message.of("It was punctual, but a later download marks the same file as late."));
        }
        if (site(handIn) == Identity.Site.CANVAS
                && versions.stream().anyMatch(other -> hasOlderFileAgain(other, handIn))) {
            return Optional.of(Message.of("A later download has an older file in its place."));
        }
        return Optional.empty();
    }

    private boolean lacksAuthorElsewhere(HandIn handIn, List<HandIn> versions) {
        return !versions.stream()
                .filter(each -> uploadAndExercise(each).equals(uploadAndExercise(handIn)))
                .map(each -> each.source().number())
                .toList()
                .containsAll(importsOfUpload.getOrDefault(uploadAndExercise(handIn), Set.of()));
    }

    /** The student has handed in the same file again, or has lost an extension. */
    private boolean isLateIn(HandIn other, HandIn handIn) {
        return handIn.times().get(0).kind() == Arrival.Kind.MARKED_PUNCTUAL
                && other.times().get(0).kind() == Arrival.Kind.MARKED_LATE
                && uploadAndExercise(other).equals(uploadAndExercise(handIn))
                && imports.active().indexOf(other.source()) > imports.active().indexOf(handIn.source());
    }

    /** Canvas numbers its files as they arrive, so a download with a higher number than this file's was made after it. */
    private boolean hasOlderFileAgain(HandIn other, HandIn handIn) {
        long lastOfOther = lastCanvasFile.getOrDefault(other.source().number(), 0L);
        return !other.textSha256().equals(handIn.textSha256())
                && handIn.positions().stream()
                        .anyMatch(file ->
                                file < lastOfOther && other.positions().stream().anyMatch(older -> older < file));
    }

    private static Identity.Site site(HandIn handIn) {
        return handIn.upload().identity().site();
    }

    private static List<String> uploadAndExercise(HandIn handIn) {
        return List.of(handIn.upload().fingerprint(), handIn.exercise());
    }
}
