package quorumbook.repl.grading.gradebook;

import java.util.List;
import java.util.Set;
import quorumbook.repl.grading.facts.Question;

/**
 * A gradebook that is ready to be written or downloaded.
 *
 * @param notes general advice, which applies to every file of this format
 * @param warnings what the teacher has to do besides importing this file
 * @param questions those about the site's side, which keep points out of this file
 * @param exported the keys of the learners whose grades the file has
 * @param leftOut the learners who have points for only some of the columns, and therefore no row
 */
@SuppressWarnings("ArrayRecordComponent") // The content is never changed or compared.
public record GradebookFile(
        String name,
        byte[] content,
        List<String> notes,
        List<String> warnings,
        List<Question> questions,
        Set<String> exported,
        List<String> leftOut) {}
