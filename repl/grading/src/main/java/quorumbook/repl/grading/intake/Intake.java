package quorumbook.repl.grading.intake;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;

/**
 * One learner's submission, as it was read from its files.
 *
 * @param learner the learner's key, which is safe to use in a file name, a table and a page
 * @param exercises by id, in the order in which they were requested; an exercise that was not handed in is absent
 * @param remarks sentences for the teacher: what was assumed, and what was ignored and why
 * @param revisions the versions that a classroom or Blackboard has kept, the oldest first
 */
public record Intake(
        String learner,
        Identity identity,
        Map<String, SubmittedAnswer> exercises,
        List<String> remarks,
        List<Revision> revisions,
        SiteUpload upload) {
    public Intake {
        exercises = Collections.unmodifiableMap(new LinkedHashMap<>(exercises));
        remarks = List.copyOf(remarks);
        revisions = List.copyOf(revisions);
    }

    public Intake(String learner, Identity identity, Map<String, SubmittedAnswer> exercises, List<String> remarks) {
        this(learner, identity, exercises, remarks, List.of(), SiteUpload.NONE);
    }

    /**
     * Builds a submission from the answers in these files, folders and archives. Never throws because of their content, and follows no
     * symbolic link.
     *
     * @param exercises the ids of the exercises whose answers are read
     * @param known the ids of all exercises
     */
    static Intake of(
            String key, Identity identity, List<Item> items, Collection<String> exercises, Collection<String> known) {
        if (items.size() == 1 && items.get(0).kind() == Item.Kind.LINK) {
            SubmittedAnswer why = new SubmittedAnswer.Unread(Texts.of(
                    "{0} is a symbolic link, so it was not read. Replace it with the file or folder that it points to.",
                    Names.printable(items.get(0).name())));
            Map<String, SubmittedAnswer> all = new LinkedHashMap<>();
            exercises.forEach(exercise -> all.put(exercise, why));
            return new Intake(key, identity, all, List.of(why.why()));
        }
        AnswerChooser chooser = new AnswerChooser(Inventory.of(items, known, exercises), exercises);
        return new Intake(key, identity, chooser.answers(), chooser.remarks());
    }

    /** Whether something was handed in that cannot be graded. */
    public boolean hasUngradableAnswer() {
        return !exercises.values().stream().allMatch(SubmittedAnswer.Text.class::isInstance);
    }

    /** A copy under another key, with a remark that gives the reason. */
    Intake withKey(String newKey, String why) {
        return new Intake(
                newKey,
                identity,
                exercises,
                Stream.concat(remarks.stream(), Stream.of(why)).toList(),
                revisions,
                upload);
    }

    Intake withOnlyExercises(Set<String> exerciseIds) {
        Map<String, SubmittedAnswer> some = new LinkedHashMap<>(exercises);
        some.keySet().retainAll(exerciseIds);
        return new Intake(learner, identity, some, remarks, revisions, upload);
    }

    public Intake with(Identity known, List<Revision> history) {
        return new Intake(learner, known, exercises, remarks, history, upload);
    }

    Intake with(SiteUpload newUpload) {
        return new Intake(learner, identity, exercises, remarks, revisions, newUpload);
    }
}
