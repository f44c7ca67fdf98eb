package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Objects;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Locks in an answer before the experiment. */
final class PredictCommand implements Command {
    @Override
    public String name() {
        return "predict";
    }

    @Override
    public String usage() {
        return "/predict QUESTION ANSWER";
    }

    @Override
    public String about() {
        return "lock in your prediction before an experiment";
    }

    @Override
    public String more() {
        return "QUESTION is the question's name, or its number in the list that `/predict` alone shows.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? List.copyOf(desk.lab().questions().keySet()) : List.of();
    }

    @Override
    public boolean isPartOfSubmission() {
        return true;
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        if (words.rest().isEmpty()) {
            return Reply.failed(questions(desk));
        }
        String question = question(desk.lab(), words.first());
        String answer = words.rest();
        Attempt attempt = desk.attempt();
        desk.screen().busy("looking at the servers");
        if (!attempt.predict(question, answer)) {
            return Reply.failed(unreadable(desk, question, answer));
        }
        attempt.lockedIn(question)
                .ifPresent(locked -> desk.classroom()
                        .progress()
                        .predicted(desk.lesson().id(), desk.lab(), desk.given(), question, locked));
        return Reply.done(Page.of(
                Span.good("Locked in: "), Span.code(question), Span.plain(" = "), Span.code(answer), Span.plain(".")));
    }

    /** A number stands for the question at that place in the list. */
    private static String question(Lab lab, String typed) {
        List<String> ids = List.copyOf(lab.questions().keySet());
        int number = typed.matches("\\d{1,3}") ? Integer.parseInt(typed) : 0;
        return number >= 1 && number <= ids.size() ? ids.get(number - 1) : typed;
    }

    private static Page unreadable(Desk desk, String question, String answer) {
        Page.Writing page = Page.writing()
                .line(
                        Span.warning("'" + answer + "' cannot be read as an answer, so it is not locked in. "),
                        Span.plain(Objects.requireNonNull(desk.lab().questions().get(question))));
        desk.lab()
                .exampleAnswer(desk.given(), question)
                .ifPresent(example -> page.line(
                        Span.plain("An answer looks like this: "), Span.code("/predict " + question + " " + example)));
        return page.done();
    }

    /** All questions, each with the answer that holds now. */
    private Page questions(Desk desk) {
        Page.Writing page = Page.writing();
        desk.lab().questions().forEach((id, question) -> {
            String lockedIn = desk.attemptNow()
                    .flatMap(attempt -> attempt.lockedIn(id))
                    .map(answer -> "  Locked in: " + answer)
                    .orElse("");
            page.indented(2, Span.code(id), Span.plain("  " + question), Span.good(lockedIn));
        });
        return page.line(Span.plain("Type the question's name and your answer: "), Span.code(usage()))
                .done();
    }
}
