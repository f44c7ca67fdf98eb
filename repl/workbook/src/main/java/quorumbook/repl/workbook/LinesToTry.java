package quorumbook.repl.workbook;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.Section;

/**
 * The section after a programming task that shows how to run the program. {@code /try} runs its code blocks. Unlike a lesson's examples,
 * they are not suggested when the learner presses Enter, because running them is optional.
 */
public record LinesToTry(String markdown) {

    private static final Pattern FENCE = Pattern.compile("(?ms)^```command\n(.*?)\n```$");

    public static Optional<LinesToTry> of(Lesson lesson) {
        return lesson.blocks().stream()
                .flatMap(block -> block instanceof Block.Prose prose ? Stream.of(prose) : Stream.empty())
                .filter(prose -> prose.startOf(Section.LINES_TO_TRY).isPresent())
                .map(prose -> new LinesToTry(prose.markdown().substring(start(prose))))
                .findFirst();
    }

    static Block removedFrom(Block block) {
        return block instanceof Block.Prose prose
                ? prose.withMarkdown(prose.markdown().substring(0, start(prose)).stripTrailing())
                : block;
    }

    /** The offset of the section in the block's Markdown, or its length if the block has no such section. */
    public static int start(Block.Prose prose) {
        return prose.startOf(Section.LINES_TO_TRY).orElse(prose.markdown().length());
    }

    /**
     * A code block with the paragraph above it.
     *
     * @param text Markdown, which says what should happen
     */
    public record TryStep(String text, String lines) {
        /** The text must be English. */
        public List<ExpectedText> expectations() {
            return ExpectedText.in(text, lines);
        }
    }

    public List<TryStep> steps() {
        String[] paragraphs = FENCE.split(markdown.substring(markdown.indexOf('\n') + 1), -1);
        List<String> inputs = inputs();
        return IntStream.range(0, inputs.size())
                .mapToObj(step -> new TryStep(paragraphs[step].strip(), inputs.get(step)))
                .toList();
    }

    /** The text of each of its code blocks. */
    public List<String> inputs() {
        return FENCE.matcher(markdown).results().map(fence -> fence.group(1)).toList();
    }
}
