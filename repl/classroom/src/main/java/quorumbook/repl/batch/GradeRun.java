package quorumbook.repl.batch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.RosterHistory;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.Spent;
import quorumbook.repl.grading.run.StoreLedger;
import quorumbook.repl.grading.store.Store;

/** One run of {@code grade}: it reads the submissions, judges them, scores the results and writes the outputs. */
public record GradeRun(GradeRequest request, GradeInput input, GradeListener listener) {
    private static final String NOTING = "noting what was not handed in";

    /** Gives each submission its receipt, on this machine or through a queue. */
    public interface Judge {
        StoreLedger ledger();

        /** Gets the machine ready, and returns what creates results in its name. */
        Results prepare();

        /** Empty if it was stopped. */
        Optional<Judged> judge(List<Paper> papers, Results results) throws IOException, InterruptedException;
    }

    /** @param standstill why other submissions were not judged, if servers could no longer be started */
    public record Judged(List<AttemptResult> results, Spent spent, Optional<String> standstill) {}

    /** @param remarks on the submitted files and the receipts */
    public record Finished(
            Judged judged,
            ClassScores scores,
            GradeOutputs outputs,
            GradeOutputs.Written written,
            Remarks remarks,
            StaleVerdicts.Found stale,
            PointsWatch watch) {}

    /**
     * Finds the submissions, and writes nothing.
     *
     * @throws GradeRequest.InvalidException if there are none, or the paths cannot be used
     */
    public static GradeRun read(GradeRequest request, GradeListener listener) throws IOException {
        try {
            return new GradeRun(request, GradeInput.read(request), listener);
        } catch (GradeRequest.UnclearException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new GradeRequest.InvalidException(e);
        }
    }

    /**
     * Returns the remarks on the teacher's files. Call it before opening the store, which writes to the folder.
     *
     * @throws GradeRequest.InvalidException for a mistake in one of them
     */
    public List<String> checkFiles() throws IOException {
        return listener.during("finding the students", step -> {
            GradeClass group = group(Store.learners(request.out()));
            Optional<IllegalArgumentException> problem = group.forSites().worksheetProblem();
            if (problem.isPresent() && request.formats().names().contains(Exports.MOODLE)) {
                throw problem.get();
            }
            return Stream.concat(group.fileRemarks().stream(), group.overrides().remarks().stream())
                    .toList();
        });
    }

    /** Empty if judging was stopped. The receipts so far are stored, and the next run continues from them. */
    public Optional<Finished> grade(Judge judge, List<String> optionRemarks) throws IOException, InterruptedException {
        Store store = judge.ledger().store();
        List<AttemptResult> before = store.all();
        NamedExercises.keep(request.out(), store, request.named());
        GradeClass group = listener.during("recording the hand-ins", step -> recordHandIns(before, store));
        List<String> lines = new ArrayList<>(input.intakes().allRemarks());
        lines.addAll(store.remarks());
        listener.warn(Stream.of(optionRemarks, group.overrides().remarks(), group.remarks(intakes()), lines)
                .flatMap(List::stream)
                .toList());

        Results results = judge.prepare();
        long seed = RunSeed.in(request.out(), store, request.seed());
        WorkPlan plan = listener.during("listing the work", step -> group.plan(intakes(), seed, results));
        List<AttemptResult> handedIn =
                before.stream().filter(each -> !each.submitted().isEmpty()).toList();
        listener.warn(plan.shared(handedIn));
        lines.addAll(plan.everShared(handedIn));
        Remarks remarks = Remarks.keep(request.out(), store, lines, before, intakes());

        Optional<Judged> judged = judge(plan, judge, results);
        return judged.isEmpty()
                ? Optional.empty()
                : Optional.of(scoreAndWrite(judged.get(), group, optionRemarks, remarks, store));
    }

    public List<Intake> intakes() {
        return input.intakes().learners();
    }

    private GradeClass group(Collection<String> earlierLearners) {
        try {
            return GradeClass.read(request, input.people(earlierLearners, request), input.downloads());
        } catch (IllegalArgumentException e) {
            throw new GradeRequest.InvalidException(e);
        }
    }

    /** Stores what later runs need to know of this one. It comes before judging, which may be interrupted. */
    GradeClass recordHandIns(List<AttemptResult> before, Store store) throws IOException {
        GradeClass group =
                group(before.stream().map(AttemptResult::learner).distinct().toList());
        Learners learners = input.learners();
        Map<String, List<String>> students = group.people()
                .matching()
                .map(new RosterHistory(learners.students())::after)
                .orElse(learners.students());
        store.keep(Learners.FILE, learners.withStudents(students).json());
        List<AttemptResult> earlier = store.latest();

        group.handIns().record(intakes(), earlier, group::isDownloaded, store);
        group.overrides().record(intakes(), earlier, request.out(), store);
        return group;
    }

    private Optional<Judged> judge(WorkPlan plan, Judge judge, Results results)
            throws IOException, InterruptedException {
        if (!plan.unjudged().isEmpty()) {
            listener.announce(NOTING);
        }
        List<AttemptResult> notRun =
                listener.during(NOTING, step -> judge.ledger().keepUnjudged(plan.unjudged(), step));
        List<Paper> papers = plan.papers().stream()
                .map(paper -> paper.withExtended(
                        request.rubric().asksForExtended(paper.exercise().toString())))
                .toList();
        return judge.judge(papers, results)
                .map(run -> new Judged(plan.latest(notRun, run.results()), run.spent(), run.standstill()));
    }

    private Finished scoreAndWrite(
            Judged judged, GradeClass group, List<String> optionRemarks, Remarks remarks, Store store)
            throws IOException {
        List<AttemptResult> latest = listener.during("updating the index", step -> store.settle(judged.results()));
        StaleVerdicts shown = new StaleVerdicts(group.ofMembers(latest));
        StaleVerdicts.Found stale = listener.during("looking for newer submissions", step -> shown.find(group));
        PointsWatch watch = watch(store);
        ClassScores compared = listener.during(
                "computing the points",
                step -> watch.compare(new ClassScorer(
                                stale.complete(latest), group, intakes(), store, remarks.after(optionRemarks), step)
                        .score(group.overrides())));
        ClassScores scores = request.acceptsChanges() ? watch.accept(compared) : compared;
        GradeOutputs outputs =
                new GradeOutputs(request.out(), new StoredAttempts(store, request.book()).withRefusalsOf(intakes()));
        GradeOutputs.Written written = listener.during("writing the pages", step -> outputs.write(() -> scores, step));
        watch.save();
        listener.warn(scores.findings());
        return new Finished(judged, scores, outputs, written, remarks, stale, watch);
    }

    private PointsWatch watch(Store store) throws IOException {
        try {
            return new PointsWatch(request, input.classes(), store);
        } catch (IllegalArgumentException e) {
            throw new GradeRequest.InvalidException(e);
        }
    }
}
