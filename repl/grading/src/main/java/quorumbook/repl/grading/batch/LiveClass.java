package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.page.Page;

/** A source of hand-ins that knows who its learners are, keeps receiving their work, and takes grades back: a classroom's folder. */
public interface LiveClass {
    /** Finds the classes among the folders that a command was given. */
    interface Finder {
        /** Returns the class's folder, if the path has the hand-ins of a class or of one of its learners. */
        Optional<Path> rootOf(Path given) throws IOException;

        /** Reads the class. {@code keys} returns the key under which the grades folder knows a folder of hand-ins, if there is one. */
        LiveClass read(Path root, Function<Path, Optional<String>> keys, Consumer<String> remarks) throws IOException;
    }

    /** Drops removed learners' submissions. To those of the other learners, adds the name and the versions with their times. */
    List<Intake> withClassData(List<Intake> intakes) throws IOException;

    /** The names, and the merges and removals that the teacher has made. */
    Learners learners();

    /** The learners who have joined, but have handed in nothing, by their keys. */
    Map<String, Identity> learnersWithoutWork();

    /** The maximum that learners were shown for each exercise of these assignments that has been released. */
    Map<String, String> releasedMaxima(List<Assignment> assignments);

    /** Releases these assignments, and warns of any other assignment whose released grades differ from its current grades. */
    Page release(ClassScores scores, StoredAttempts attempts, List<Assignment> released) throws IOException;
}
