package quorumbook.repl.attempt;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A call of the saved program, to be run as a job.
 *
 * @param text the program with its helpers, as in a submission
 * @param definitions the inputs that load the program, without its experiments
 * @param wasEdited whether the file's text has changed since; any thread may call it
 */
public record ProgramCall(
        String java, String fileName, String text, List<String> definitions, BooleanSupplier wasEdited) {}
