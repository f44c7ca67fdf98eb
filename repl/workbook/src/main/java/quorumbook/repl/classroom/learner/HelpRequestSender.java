package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.SharedProgram;

/** Sends a help request, and describes to the learner what it shares with the teacher. */
record HelpRequestSender(HelpRequest request) {
    /** Describes what the teacher can read: the program, the last typed lines, or both. Each sentence begins with a space. */
    String description() {
        List<String> sentences = new ArrayList<>();
        request.program().ifPresent(program -> {
            sentences.add(describe(program));
            if (program.reachesLimit()) {
                sentences.add(Texts.of(" Only its first {0} characters are sent.", Limits.SHARED_PROGRAM_LENGTH));
            }
        });
        int lines = request.lines().size();
        if (lines > 0) {
            sentences.add(Texts.of(
                    lines == 1
                            ? " Your teacher can read your last line."
                            : " Your teacher can read your last {0} lines.",
                    lines));
        }
        return Texts.join("", sentences);
    }

    private static String describe(SharedProgram program) {
        if (!program.errors().isEmpty()) {
            return " Your teacher can read your program and its compile errors.";
        }
        return program.failure()
                .map(failure -> failure.steps().isPresent()
                        ? " Your teacher can read your program and its failing case, with what it printed in that check."
                        : " Your teacher can read your program and why its check failed.")
                .orElse(" Your teacher can read your program. To add a failing case, type /check and ask again.");
    }

    Outcome send(ClassroomClient client) throws IOException, InterruptedException {
        client.raiseHand(request);
        return Outcome.done(Texts.of("Your hand is raised.{0} /ask --cancel lowers it.", description()));
    }
}
