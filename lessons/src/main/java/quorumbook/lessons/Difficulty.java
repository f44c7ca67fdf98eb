package quorumbook.lessons;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How hard a lesson is for a learner who has done the earlier lessons. */
public enum Difficulty {
    EASY,
    MEDIUM,
    HARD;

    /** The lower-case name, as it is written in a syllabus and shown to the learner. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Difficulty> parse(String text) {
        return Stream.of(values())
                .filter(each -> each.word().equalsIgnoreCase(text))
                .findFirst();
    }
}
