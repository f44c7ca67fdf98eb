package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Tells the submission of one learner from a folder that holds those of many. */
final class OneOrMany {
    private final Collection<String> known;

    /** @param known all exercises there are */
    OneOrMany(Collection<String> known) {
        this.known = known;
    }

    /** Whether somebody may have handed that in. */
    boolean leadsToAnswers(Item item) {
        return Search.in(known, new ArrayList<>()).leadsToAnswers(item);
    }

    boolean isOne(Path folder) throws IOException {
        if (isWorkbook(folder)) {
            return true;
        }
        List<DiskItem> visible = DiskItem.folder(folder).entries().stream()
                .filter(Item::isVisible)
                .toList();
        Search search = Search.in(known, new ArrayList<>());
        boolean submitted = visible.stream().anyMatch(child -> Search.isSubmitted(child) && leadsToAnswers(child));
        List<DiskItem> tracks =
                visible.stream().filter(search::isTrackWithAnswers).toList();
        if (tracks.isEmpty() && !search.holdsTracks(visible) && !Files.exists(folder.resolve(".git"))) {
            // Nobody may vanish in another one's: whatever else may be somebody's makes it a class.
            return submitted
                    && visible.stream()
                            .filter(child -> !Search.isSubmitted(child))
                            .allMatch(child -> child.kind() == Item.Kind.FILE && !Intake.isArchive(child.path()));
        }
        // A learner may keep drafts beside the tracks, and in a class somebody may be called like a track.
        return visible.stream()
                        .filter(child -> !tracks.contains(child) && !(submitted && Search.isCalledSubmission(child)))
                        .filter(this::leadsToAnswers)
                        .limit(tracks.size() + 1)
                        .count()
                <= tracks.size();
    }

    /** A learner may copy all of it, with lessons and answers in folders that are called like tracks. */
    private static boolean isWorkbook(Path folder) {
        return Stream.of("quorumbook", "lessons/syllabus.yaml")
                .allMatch(file -> Files.isRegularFile(folder.resolve(file)));
    }
}
