package quorumbook.repl.grading.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Scored;

/** Writes the report of a class: {@code index.html}, and a page for each learner in {@code learners}. */
public final class ReportPages {
    /** The page of the class. */
    public static final String INDEX = "index.html";

    /** The folder of the learners' pages. */
    public static final String LEARNERS = "learners";

    private ReportPages() {}

    /**
     * Writes all pages anew, each at once, and none of anybody else's: a page is either the old or the new one.
     *
     * @param stored asked once for each result that is shown, one after the other
     * @param known gives wrong answers their names, on the page of the class only
     * @return the files, the class first
     */
    public static List<Path> write(
            Path out,
            List<Scored> results,
            ClassInfo info,
            Function<AttemptResult, Stored> stored,
            Optional<KnownMistakes> known)
            throws IOException {
        Gradebook book = new Gradebook(results, info);
        List<Path> files = new ArrayList<>();
        Map<String, String> translatable = new HashMap<>();
        Function<AttemptResult, Stored> collecting = result -> {
            Stored receipt = stored.apply(result);
            receipt.translatableTexts(result).forEach(text -> translatable.put(text, text));
            return receipt;
        };
        for (String learner : book.learners()) {
            String page = LearnerPage.render(book, learner, collecting);
            files.add(AtomicFiles.write(out.resolve(LEARNERS).resolve(book.file(learner)), page));
        }
        files.add(
                0,
                AtomicFiles.write(
                        out.resolve(INDEX),
                        Document.render("report/index.jte", new ClassPage(book, known, translatable))));
        return files;
    }

    /** One learner's page with only these results, to be handed out. */
    public static String handOut(List<Scored> results, ClassInfo info, Function<AttemptResult, Stored> stored) {
        return LearnerPage.render(
                new Gradebook(results, info), results.get(0).result().learner(), stored);
    }
}
