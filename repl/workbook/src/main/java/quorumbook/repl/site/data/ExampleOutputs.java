package quorumbook.repl.site.data;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.repl.i18n.Translator;

/**
 * The output of a lesson's {@code run} blocks in one attempt.
 *
 * @param values the given values of that attempt, which the lesson's text must show too
 */
public record ExampleOutputs(int version, Map<String, String> values, List<Example> examples) {
    public static final int VERSION = 1;

    static final ExampleOutputs NONE = new ExampleOutputs(VERSION, Map.of(), List.of());

    /**
     * One example and its output.
     *
     * @param source as the lesson has it, with its placeholders
     * @param output the lines by language; a language is left out if its lines equal the English ones
     */
    public record Example(String source, Map<String, List<String>> output) {
        public Example {
            output = new TreeMap<>(output);
            if (!output.containsKey(Translator.ENGLISH.language())) {
                throw new IllegalArgumentException("an example has no English output");
            }
        }

        public String outputIn(String language) {
            return String.join(
                    "\n", output.getOrDefault(language, output.getOrDefault(Translator.ENGLISH.language(), List.of())));
        }
    }

    public ExampleOutputs {
        values = new TreeMap<>(values);
        examples = List.copyOf(examples);
    }

    /** The stored examples up to the first example whose source has changed. Later outputs may depend on that example, so are invalid. */
    public List<Example> validFor(Lesson lesson) {
        List<Block.Run> runs = lesson.runs();
        return IntStream.range(0, Math.min(runs.size(), examples.size()))
                .takeWhile(index -> examples.get(index)
                        .source()
                        .equals(runs.get(index).source().strip()))
                .mapToObj(examples::get)
                .toList();
    }
}
