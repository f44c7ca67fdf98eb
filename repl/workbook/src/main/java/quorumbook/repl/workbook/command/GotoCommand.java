package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.workbook.Step;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.search.LessonSearch;
import quorumbook.repl.workbook.search.SearchIndex;

/** Opens a lesson by its name. */
final class GotoCommand implements CommandHandler<Workbook> {
    private static final int MAX_SUGGESTIONS = 4;

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return workbook.content().syllabus().lessons().stream()
                .map(LessonId::toString)
                .toList();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        if (arguments.isEmpty()) {
            return Reply.refused("Which lesson? /lessons lists them, /goto tree opens one.");
        }
        LessonId found = lesson(workbook, arguments.first());
        OptionalInt step = arguments.rest().matches("\\d{1,9}")
                ? OptionalInt.of(Integer.parseInt(arguments.rest()) - 1)
                : OptionalInt.empty();
        int parts = Step.of(workbook.content().lesson(found)).size();
        if (step.isPresent() && (step.getAsInt() < 0 || step.getAsInt() >= parts)) {
            return Reply.refused(
                    Message.of("{0} has no part {1}. Its parts are 1 to {2}.", found, arguments.rest(), parts));
        }
        Page lesson = workbook.navigator().visit(found, step);
        return Reply.done(NavigationCommands.leavePlayground(workbook).then(lesson));
    }

    /** @throws IllegalArgumentException with a message for the learner, if no lesson has that name or abbreviation */
    static LessonId lesson(Workbook workbook, String name) {
        return workbook.content()
                .syllabus()
                .find(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        Message.of("There is no lesson '{0}'. {1}", name, suggestion(workbook, name))));
    }

    /** A message that suggests the lesson with the most similar name, and the lessons that a search for the text finds. */
    static String suggestion(Workbook workbook, String text) {
        Syllabus syllabus = workbook.content().syllabus();
        LessonSearch search = new LessonSearch(SearchIndex.of(workbook.content(), Translator.current()));
        List<String> commands = Stream.concat(
                        syllabus.nearest(text).stream().limit(1),
                        search.find(text).hits().stream().map(LessonSearch.Hit::lesson))
                .distinct()
                .limit(MAX_SUGGESTIONS)
                .map(id -> Texts.of("/goto {0}", syllabus.shortName(id)))
                .toList();
        return commands.isEmpty()
                ? Message.of("/lessons lists all lessons.")
                : Message.of("Try {0}. /lessons lists all lessons.", Texts.join(", ", commands));
    }
}
