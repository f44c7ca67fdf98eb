package quorumbook.repl.grading.rubric;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.facts.Question;

/**
 * The flags, notes and comment that the late penalty and the teacher's marks add to a result. They are not stored in the receipt.
 *
 * @param notes whole sentences, which the learner may read
 * @param comment the teacher's own words; may be empty
 * @param source the file and line of the teacher's mark, shown only to the teacher; empty if there is no mark
 * @param changes the notes that say what has changed since the mark was given; a subset of {@code notes}
 * @param questions what the teacher has to answer before there are points; shown only to the teacher
 */
public record Adjustment(
        Set<Flag> flags,
        List<Sentence> notes,
        String comment,
        String source,
        List<Sentence> changes,
        List<Question> questions) {
    public static final Adjustment NONE = new Adjustment(Set.of(), List.of(), "", "", List.of(), List.of());

    public enum Flag {
        LATE,
        OVERRIDDEN,
        /** The submission or the grader's points have changed since the mark was given. */
        CHANGED
    }

    public Adjustment {
        flags = Set.copyOf(flags);
        notes = List.copyOf(notes);
    }

    public Adjustment with(Sentence note, Flag... more) {
        return new Adjustment(
                Stream.concat(flags.stream(), Stream.of(more)).collect(Collectors.toSet()),
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                comment,
                source,
                changes,
                questions);
    }

    Adjustment with(List<Question> more) {
        return new Adjustment(
                flags,
                notes,
                comment,
                source,
                changes,
                Stream.concat(questions.stream(), more.stream()).distinct().toList());
    }

    public Adjustment withoutTexts() {
        return new Adjustment(flags, List.of(), "", source, List.of(), questions);
    }

    public Adjustment withMark(String text, String line, List<Sentence> changesSince) {
        Adjustment marked = new Adjustment(flags, notes, text, line, changesSince, questions);
        for (Sentence change : changesSince) {
            marked = marked.with(change, Flag.CHANGED);
        }
        return marked;
    }

    /** The flags as words for display, such as {@code late}. */
    public List<String> labels() {
        return flags.stream()
                .sorted()
                .map(flag -> switch (flag) {
                    case LATE -> Texts.of("late");
                    case OVERRIDDEN -> Texts.of("overridden");
                    case CHANGED -> Texts.of("changed");
                })
                .toList();
    }

    public String changesText() {
        return changes.stream().map(Sentence::toString).collect(Texts.joining(" "));
    }

    /** The notes and the comment; empty if there are none. */
    public String text() {
        Stream<String> commented =
                comment.isEmpty() ? Stream.empty() : Stream.of(Message.of("Comment: {0}", comment.stripTrailing()));
        return Stream.concat(notes.stream().map(Sentence::toString), commented).collect(Texts.joining(" "));
    }
}
