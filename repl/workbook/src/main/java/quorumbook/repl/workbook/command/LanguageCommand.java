package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.LanguageSetting;
import quorumbook.repl.i18n.TranslationException;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** Lists the available languages, or switches the language. The current attempt is not affected. */
final class LanguageCommand implements CommandHandler<Workbook> {
    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? workbook.content().languages().tags() : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        List<String> tags = workbook.content().languages().tags();
        Page.Builder page = Page.builder();
        if (arguments.isEmpty()) {
            page.table(
                    List.of(),
                    tags.stream()
                            .map(tag -> List.of(Span.code("/language " + tag), Span.plain(Translator.nativeName(tag))))
                            .toList());
            return Reply.done(page.line(current()).build());
        }
        String name = tags.stream()
                .filter(tag -> Translator.nativeName(tag).equalsIgnoreCase(arguments.text()))
                .findFirst()
                .orElse(arguments.text());
        try {
            workbook.content().languages().load(name).select();
        } catch (TranslationException e) {
            return Reply.refused(String.valueOf(e.getMessage()));
        }
        page.line(current());
        if (workbook.screen().isAttended()) {
            if (!new LanguageSetting(Places.ofThisUser().data()).remember(Translator.current())) {
                page.line(Span.warning("The choice could not be saved, so it lasts until you leave."));
            }
            if (workbook.playground().isEmpty()) {
                page.gap().page(workbook.lesson().page());
            }
        }
        return Reply.done(page.build());
    }

    private static Span current() {
        return Span.good(Texts.of(
                "The language is {0}.",
                Translator.nativeName(Translator.current().language())));
    }
}
