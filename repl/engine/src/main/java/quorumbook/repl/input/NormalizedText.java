package quorumbook.repl.input;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Text from which the artifacts of a word processor or of copying from a terminal have been removed. Quoted values, Java literals and
 * comments, text blocks and here-documents keep their contents.
 *
 * @param firstLines each kind of change that is worth a remark, with the first line in which it was made, counted from 1
 * @param commandEnds for each command whose lines were joined, maps the index of its first line to the index after its last
 */
public record NormalizedText(String text, Map<Correction, Integer> firstLines, Map<Integer, Integer> commandEnds) {
    public NormalizedText {
        firstLines = Collections.unmodifiableMap(new TreeMap<>(firstLines));
    }

    /** Compiles nothing, so that a submission can be described before it is run. */
    public static NormalizedText of(String text) {
        LineNormalizer first = new LineNormalizer(text, Set.of());
        NormalizedText normalized = first.normalize();
        // A later line may show that "tree>" in an earlier one was a prompt too.
        return first.promptNames().isEmpty() ? normalized : new LineNormalizer(text, first.promptNames()).normalize();
    }
}
