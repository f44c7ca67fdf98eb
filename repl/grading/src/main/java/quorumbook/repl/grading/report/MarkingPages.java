package quorumbook.repl.grading.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.i18n.Translator;

/** The pages of {@code grade --web}. The groups come from the results without overrides, so that marking does not move anyone. */
public final class MarkingPages {
    private final ClassPage unmarked;
    private final List<ClassPage.Group> groups;
    private final ClassInfo info;
    private final Function<AttemptResult, Stored> stored;

    public MarkingPages(
            List<Scored> withoutOverrides,
            ClassInfo info,
            Function<AttemptResult, Stored> stored,
            Optional<KnownMistakes> known) {
        this.info = info;
        this.stored = stored;
        Gradebook book = new Gradebook(withoutOverrides, info);
        Map<String, String> translatable = new HashMap<>();
        if (!Translator.current().isEnglish()) {
            book.results()
                    .flatMap(result -> stored.apply(result).translatableTexts(result))
                    .forEach(text -> translatable.put(text, text));
        }
        unmarked = new ClassPage(book, known, translatable);
        groups = unmarked.groups();
    }

    public String index(ServedReport report) {
        return Document.render("report/index.jte", page(report));
    }

    /** Empty if the class has no such result. */
    public Optional<String> submission(ServedReport report, String learner, String exercise) {
        return groups.stream()
                .filter(group -> group.exercise().id().equals(exercise))
                .flatMap(group -> group.members().stream()
                        .filter(each -> each.result().learner().equals(learner))
                        .map(each -> new MarkingScreen(page(report), groups, group, each, stored.apply(each.result()))))
                .findFirst()
                .map(screen -> Document.render("report/marking.jte", screen));
    }

    /** The relative address of a submission's screen. */
    public static String link(String learner, String exercise) {
        return "mark?exercise=" + exercise + "&learner=" + URLEncoder.encode(learner, StandardCharsets.UTF_8);
    }

    private ClassPage page(ServedReport report) {
        Gradebook book = new Gradebook(report.results(), report.info().withMarks(info.marks()));
        return new ClassPage(book, unmarked.known(), unmarked.translatable(), Optional.of(report));
    }
}
