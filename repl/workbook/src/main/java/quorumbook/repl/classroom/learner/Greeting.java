package quorumbook.repl.classroom.learner;

import java.util.Optional;
import java.util.function.Predicate;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Builds the message that a learner sees when their workbook has connected to the class. */
final class Greeting {
    private Greeting() {}

    /** Whether the class has added a number to the name, because the name was taken. */
    static boolean isNumbered(String name, String typedName) {
        return name.startsWith(typedName + " (");
    }

    static Outcome of(Welcome welcome, boolean joining, String typedName, Predicate<String> hasExercise) {
        String name = SafeText.line(welcome.name(), 2 * Limits.NAME_LENGTH);
        if (!joining) {
            String sentence =
                    Texts.of("Connected to your class as {0}. /join shows what is shared; /leave stops it.", name);
            return new Outcome(true, Page.of(Span.faint(sentence)));
        }
        Outcome greeting = Outcome.done(Texts.of("You have joined the class as {0}.", name));
        if (isNumbered(name, typedName)) {
            greeting = greeting.withWarning(
                    "That name was taken, so yours has a number. If you have joined from another computer, ask your teacher to merge your two rows. Until then, your extensions and feedback show only there.");
        }
        Optional<String> missing =
                welcome.exercises().stream().filter(hasExercise.negate()).findFirst();
        return missing.isEmpty()
                ? greeting
                : greeting.withWarning(Texts.of(
                        "The class has exercises that this workbook lacks, such as {0}. Ask your teacher which"
                                + " --course to use.",
                        SafeText.line(missing.get(), Limits.NAME_LENGTH)));
    }
}
