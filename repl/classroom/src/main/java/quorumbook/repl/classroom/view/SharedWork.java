package quorumbook.repl.classroom.view;

import java.util.List;
import java.util.Optional;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.SharedProgram;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.classroom.room.Learner;

/**
 * The page on which the teacher reads and answers a learner's request for help.
 *
 * @param lines typed lines that are shown in addition to a program
 */
public record SharedWork(
        int learner,
        String version,
        String name,
        String exercise,
        String question,
        ProblemView problem,
        List<String> lines) {
    /** @throws IllegalArgumentException with a message for the teacher */
    public static SharedWork of(ClassRow row) {
        Learner.Hand hand = row.hand()
                .filter(Learner.Hand::stillRaised)
                .orElseThrow(() -> new IllegalArgumentException(
                        "This hand is no longer raised, so nothing is shared. You can close this tab."));
        HelpRequest request = hand.request();
        Optional<SharedProgram> program = request.program();
        return new SharedWork(
                row.id(),
                hand.version(),
                row.name(),
                program.map(SharedProgram::exercise).orElse(""),
                request.question(),
                program.map(ProblemView::of).orElseGet(() -> ProblemView.ofCode(String.join("\n", request.lines()))),
                program.isPresent() ? request.lines() : List.of());
    }
}
