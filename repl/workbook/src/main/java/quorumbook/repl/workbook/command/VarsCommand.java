package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.history.Given;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** Shows the given values and the Java variables. */
final class VarsCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        workbook.definitions(); // Called for its side effect: restores saved definitions.
        Page.Builder page = Page.builder();
        List<List<Span>> given = rows(workbook.session().given());
        page.table(List.of(), given);
        List<List<Span>> variables = new ArrayList<>();
        workbook.session()
                .interpreters()
                .variables()
                .forEach(each -> variables.add(
                        List.of(Span.faint(each.type()), Span.code(each.name()), Span.plain(each.value()))));
        page.table(List.of(), variables);
        boolean none = given.isEmpty() && variables.isEmpty();
        return Reply.done(
                none ? Page.of(Span.faint("No values are given here, and no variables defined yet.")) : page.build());
    }

    static List<List<Span>> rows(Given given) {
        return given.values().entrySet().stream()
                .map(each -> List.of(Span.code("$" + each.getKey()), Span.plain(each.getValue())))
                .toList();
    }
}
