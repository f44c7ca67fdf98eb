package quorumbook.repl.workbook;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.Language;

/** The lesson that is open, with the values of this attempt in its text, and how far it has been read. */
public final class Reading {
    /** One input may be a variation of the example. After two, the learner has moved on. */
    private static final int INPUTS_TO_DECLINE = 2;

    private static final String TASK_HEADING = "Your turn";

    private final Lesson english;
    private final Map<String, String> given;
    private final List<Step> steps;
    // The live page reads it from a thread of its own.
    private volatile int step;
    private int offer;
    private int inputsSinceOffer;

    Reading(Lesson lesson, Map<String, String> given, int step) {
        this.english = lesson;
        this.given = given;
        this.steps = Step.of(lesson.filledWith(given));
        this.step = Math.min(step, Math.max(steps.size() - 1, 0));
    }

    LessonId id() {
        return english.id();
    }

    /** In the current language. A translation has the same steps. */
    Lesson lesson() {
        return Translator.current().lesson(english).filledWith(given);
    }

    int step() {
        return step;
    }

    /** Turns to the next or an earlier step; tells whether there was one. */
    boolean turn(int by) {
        int wanted = step + by;
        if (wanted < 0 || wanted >= steps.size()) {
            return false;
        }
        step = wanted;
        offer = 0;
        inputsSinceOffer = 0;
        return true;
    }

    /** The step's next example; {@code /next} after the last, unless the lesson waits for its check. */
    public Optional<String> offered() {
        List<String> offers = offers();
        if (offer < offers.size()) {
            return Optional.of(offers.get(offer));
        }
        return offers.contains("/check") ? Optional.empty() : Optional.of("/next");
    }

    private List<String> offers() {
        return steps.isEmpty() ? List.of() : steps.get(step).offers();
    }

    /** Moves past an example that was run, or past all examples once the learner works on something else. */
    public void entered(String text) {
        List<String> remaining = offers().stream().skip(offer).toList();
        boolean isWork = Language.of(text) != Language.COMMAND
                || Command.in(text).filter(Command::isSaved).isPresent();
        if (remaining.contains(text)) {
            offer += remaining.indexOf(text) + 1;
            inputsSinceOffer = 0;
        } else if (isWork && ++inputsSinceOffer >= INPUTS_TO_DECLINE) {
            offer += remaining.contains("/check") ? remaining.indexOf("/check") : remaining.size();
        }
    }

    /** The Markdown from "Your turn" up to the checks. Without that heading, the last section before the checks. */
    public String task() {
        return task(lesson());
    }

    public static String task(Lesson lesson) {
        String text = lesson.blocks().stream()
                .takeWhile(block -> !(block instanceof Block.CheckHints))
                .map(Reading::markdown)
                .collect(Collectors.joining());
        int heading = text.indexOf("## " + Translator.current().text(TASK_HEADING));
        return text.substring(heading >= 0 ? heading : text.lastIndexOf("\n## ") + 1);
    }

    /** The current step as Markdown, with its title if it is the first. */
    public String text() {
        Lesson lesson = lesson();
        StringBuilder text = new StringBuilder(step == 0 ? "# " + lesson.title() + "\n\n" : "");
        if (!steps.isEmpty()) {
            Step.of(lesson).get(step).blocks().forEach(block -> text.append(markdown(block)));
        }
        return text.toString();
    }

    private static String markdown(Block block) {
        if (block instanceof Block.Prose prose) {
            return prose.markdown() + "\n\n";
        }
        if (block instanceof Block.Run run) {
            return "```" + run.language().word() + "\n" + run.source().strip() + "\n```\n\n";
        }
        if (block instanceof Block.Predict predict) {
            String howTo = Texts.of("Answer with `/predict {0} …`", predict.id());
            return predict.question().strip() + "\n\n" + Translator.current().text(howTo) + "\n\n";
        }
        return "";
    }
}
