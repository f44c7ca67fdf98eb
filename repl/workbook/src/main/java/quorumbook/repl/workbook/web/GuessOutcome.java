package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.Question;
import quorumbook.repl.workbook.CodeSpans;

/** Whether the examples below an ungraded prediction have printed the code spans of its right option. Only then is a guess judged. */
public enum GuessOutcome {
    AS_EXPECTED,
    DIFFERENT;

    /** Empty for any other block, and until the last of those examples has run. */
    static Optional<GuessOutcome> of(Block block, Lesson lesson, Function<Block, Optional<Transcript.Entry>> lastRun) {
        if (!(block instanceof Block.UngradedPredict guess)) {
            return Optional.empty();
        }
        List<Block> blocks = lesson.blocks();
        return blocks.subList(blocks.indexOf(guess) + 1, blocks.size()).stream()
                .takeWhile(Block.Run.class::isInstance)
                .reduce((earlier, later) -> later)
                .flatMap(lastRun)
                .filter(entry -> entry.state() != Transcript.State.RUNNING)
                .map(entry -> showsRightOption(guess.question(), entry) ? AS_EXPECTED : DIFFERENT);
    }

    private static boolean showsRightOption(Question question, Transcript.Entry entry) {
        String output = entry.lines().stream()
                .flatMap(line -> line instanceof OutputLine.Text text ? text.pieces().stream() : Stream.empty())
                .map(Piece::text)
                .collect(Collectors.joining(" "));
        return question.options().stream()
                .filter(Question.Option::isRight)
                .flatMap(option -> CodeSpans.in(option.text()))
                .allMatch(span -> CodeSpans.appearsIn(span, output));
    }
}
