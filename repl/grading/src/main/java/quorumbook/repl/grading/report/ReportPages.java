package quorumbook.repl.grading.report;

import java.io.IOException;
import java.nio.file.Files;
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
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.WriteFailures;

/** The report of a class: {@code index.html}, a page for each learner in {@code learners}, and the pages of {@code grade --web}. */
public final class ReportPages {
    /** The page of the class. */
    public static final String INDEX = "index.html";

    /** The folder of the learners' pages. */
    public static final String LEARNERS = "learners";

    private final Path out;
    private final ResultTexts texts;
    private final WriteFailures failures;

    /** For each page on disk, the data from which it was rendered. */
    private final Map<Path, List<?>> renderedFrom = new HashMap<>();

    private interface PageWriter {
        void write(Path file) throws IOException;
    }

    /** @param knownMistakes used to name the learners' mistakes, on the class's page only */
    public ReportPages(
            Path out,
            Function<AttemptResult, Stored> receiptReader,
            Optional<KnownMistakes> knownMistakes,
            WriteFailures failures) {
        this.out = out;
        this.texts = new ResultTexts(receiptReader, knownMistakes);
        this.failures = failures;
    }

    /** Writes the pages that have changed since the last call, or are missing. Returns all files, with the class's page first. */
    public synchronized List<Path> write(List<Scored> results, ClassInfo info, Progress progress) {
        Gradebook gradebook = new Gradebook(results, info);
        List<String> learners = gradebook.learners();
        List<Path> files = new ArrayList<>();
        for (String learner : learners) {
            progress.reached(files.size(), learners.size());
            files.add(writeLearnerPageIfChanged(gradebook, learner));
        }
        files.add(
                0,
                writeIfChanged(
                        out.resolve(INDEX),
                        List.of(results, info),
                        file -> AtomicFiles.write(
                                file,
                                Document.render(
                                        "report/index.jte", new ClassPage(gradebook, texts, Optional.empty())))));
        return files;
    }

    private Path writeLearnerPageIfChanged(Gradebook gradebook, String learner) {
        List<Scored> learnerResults = gradebook.exercises().stream()
                .flatMap(each -> gradebook.scored(learner, each).stream())
                .toList();
        String heading = gradebook.name(learner) + gradebook.assignments();
        return writeIfChanged(
                out.resolve(LEARNERS).resolve(gradebook.pageFileName(learner)),
                List.of(heading, learnerResults),
                file -> {
                    String version = PageVersion.of(heading, learnerResults);
                    if (!PageVersion.hasVersion(file, version)) {
                        AtomicFiles.write(
                                file,
                                PageVersion.insertIntoHead(
                                        LearnerPage.render(gradebook, learner, texts::read), version));
                    }
                });
    }

    private Path writeIfChanged(Path file, List<?> content, PageWriter writer) {
        boolean isCurrent = content.equals(renderedFrom.remove(file)) && Files.exists(file);
        if (isCurrent || failures.attempt(file, () -> writer.write(file))) {
            renderedFrom.put(file, content);
        }
        return file;
    }

    public String index(ServedReport report) {
        return Document.render("report/index.jte", page(report));
    }

    /** Renders the page for marking one submission; empty if the class has no such result. */
    public Optional<String> submission(ServedReport report, String learner, String exercise) {
        ClassPage page = page(report);
        List<ClassPage.Group> groups = page.groups();
        return groups.stream()
                .filter(group -> group.exercise().id().equals(exercise))
                .flatMap(group -> group.members().stream()
                        .filter(each -> each.result().learner().equals(learner))
                        .map(each -> MarkingScreen.of(page, groups, group, each)))
                .findFirst()
                .map(screen -> Document.render("report/marking.jte", screen));
    }

    private ClassPage page(ServedReport report) {
        return new ClassPage(new Gradebook(report.results(), report.info()), texts, Optional.of(report));
    }

    /** Renders the page that is handed out to one learner, with only these results. */
    public static String handOut(List<Scored> results, ClassInfo info, Function<AttemptResult, Stored> receiptReader) {
        return LearnerPage.render(
                new Gradebook(results, info), results.get(0).result().learner(), receiptReader);
    }
}
