package quorumbook.repl.grading.term;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Revision;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.HandIn.Origin;

/**
 * The versions that any run into a grades folder has seen, and which of them counts. The candidates are the last punctual version and the last
 * one of each late day. The one with the most points after the late rule counts, so handing in late cannot lower a grade.
 */
public final class HandIns {
    private static final StateFile<Content> FILE = new StateFile<>("hand-ins.json", Content.class);

    /** Open points count as if earned: such a version may be the best, and only a person can tell. */
    private static final Comparator<Scored> BY_WORTH = Comparator.comparing(
                    (Scored each) -> each.points().earned().add(each.points().open()))
            .thenComparing(each -> !each.isForAPerson())
            .thenComparing(each -> !each.is(Adjustment.Flag.LATE));

    /** By learner and exercise, the oldest first. */
    private final Map<List<String>, List<HandIn>> versions = new LinkedHashMap<>();

    private final Deadlines deadlines;

    private boolean hadTerm;

    /** @param term whether any run had assignments */
    record Content(boolean term, List<HandIn> handIns) {}

    private HandIns(Deadlines deadlines) {
        this.deadlines = deadlines;
    }

    /** @throws IllegalArgumentException if the folder's file cannot be read */
    public static HandIns in(Path out, Deadlines deadlines) {
        HandIns handIns = new HandIns(deadlines);
        FILE.read(out).ifPresent(content -> {
            handIns.hadTerm = content.term();
            content.handIns().forEach(handIns::add);
        });
        return handIns;
    }

    /**
     * Stores what these submissions say. Results without a recorded arrival are kept as versions without a time, until a download of their
     * assignment shows what was really uploaded. So deleting the file and grading each download again removes false arrivals.
     *
     * @param isDownloaded whether a key is that of a course site, and this run has a download of that exercise's assignment
     */
    public void record(
            List<Intake> intakes, List<AttemptResult> earlier, BiPredicate<String, String> isDownloaded, Store store)
            throws IOException {
        for (AttemptResult each : earlier) {
            if (!each.submitted().isEmpty() && !versions.containsKey(List.of(each.learner(), each.exercise()))) {
                add(new HandIn(
                        each.learner(),
                        each.exercise(),
                        each.submitted(),
                        Arrival.UNKNOWN,
                        Optional.of(Origin.RECEIPT)));
            }
        }
        Predicate<HandIn> hasDownload = each -> isDownloaded.test(each.learner(), each.exercise());
        for (List<HandIn> own : versions.values()) {
            own.replaceAll(each -> each.is(Origin.RECEIPT) && hasDownload.test(each) ? each.from(Origin.COPY) : each);
        }
        intakes.stream()
                .flatMap(intake -> intake.versions().stream().map(each -> handIn(intake, each)))
                .forEach(each -> add(hasDownload.test(each) ? each.from(Origin.DOWNLOAD) : each));
        FILE.write(
                store,
                new Content(
                        hadTerm || !deadlines.term().equals(Term.NONE),
                        versions.values().stream().flatMap(List::stream).toList()));
    }

    private static HandIn handIn(Intake intake, Revision revision) {
        return new HandIn(
                intake.learner(), revision.exercise(), revision.text().sha256(), revision.arrival(), Optional.empty());
    }

    /** A known time replaces an unknown one of the same text, and is never replaced by one. */
    private void add(HandIn next) {
        List<HandIn> own = versions.computeIfAbsent(next.answer(), any -> new ArrayList<>());
        List<HandIn> same = own.stream()
                .filter(each -> each.submitted().equals(next.submitted()))
                .toList();
        HandIn added = same.stream()
                .filter(each -> next.undated() && !each.undated())
                .reduce((older, newer) -> newer)
                .orElse(next);
        own.removeIf(each -> each.isSameAs(added) || (each.undated() && same.contains(each)));
        own.add(added);
    }

    private List<HandIn> of(String learner, String exercise) {
        return withCopies(learner, exercise)
                .filter(each -> !each.is(Origin.COPY))
                .toList();
    }

    private Stream<HandIn> withCopies(String learner, String exercise) {
        return versions.getOrDefault(List.of(learner, exercise), List.of()).stream();
    }

    public boolean has(String learner, String exercise) {
        return !of(learner, exercise).isEmpty();
    }

    /** The SHA-256 of each version. */
    public Stream<String> texts(String learner, String exercise) {
        return withCopies(learner, exercise).map(HandIn::submitted);
    }

    /** Whether its text was only uploaded to another assignment. */
    public boolean isCopy(AttemptResult result) {
        return withCopies(result.learner(), result.exercise())
                .anyMatch(each -> each.is(Origin.COPY) && each.submitted().equals(result.submitted()));
    }

    /** Whether a version may count that no download of its own assignment is known to have. */
    public boolean hasUnconfirmed(String learner, String exercise) {
        return !candidates(of(learner, exercise)).stream().allMatch(each -> each.is(Origin.DOWNLOAD));
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    private Collection<HandIn> candidates(List<HandIn> own) {
        Map<Long, HandIn> lastOfDay = new TreeMap<>();
        own.forEach(each -> lastOfDay.put(deadlines.daysLate(each), each));
        return lastOfDay.values();
    }

    /** The replaced versions that may count, and so have to be judged too. */
    public List<Revision> replacedCandidates(Intake intake) {
        return intake.versions().stream()
                .filter(each -> deadlines.term().with(each.exercise()).isPresent())
                .filter(each -> !each.text().equals(intake.exercises().get(each.exercise())))
                .filter(each -> candidates(of(intake.learner(), each.exercise())).stream()
                        .anyMatch(handIn(intake, each)::isSameAs))
                .toList();
    }

    /** Whether any run into that folder had assignments. */
    public static boolean hadTerm(Path out) {
        return FILE.read(out).filter(Content::term).isPresent();
    }

    /** Whether an answer of this learner has a due time, and nothing says when it arrived. */
    public boolean lacksATime(Intake intake) {
        return intake.exercises().keySet().stream()
                .filter(exercise -> deadlines.term().with(exercise).isPresent())
                .flatMap(exercise -> candidates(of(intake.learner(), exercise)).stream())
                .anyMatch(HandIn::undated);
    }

    /**
     * The version that counts, with its points after the late rule.
     *
     * @param latest the latest result of one exercise, for each of a learner's workbooks
     */
    public Scored best(List<AttemptResult> latest, Rubric rubric, Store store) {
        List<Scored> all = latest.stream()
                .flatMap(each -> scored(each, rubric, store).stream())
                .toList();
        Scored best = Collections.max(
                all,
                Comparator.comparing((Scored each) -> !each.result().nothingHandedIn())
                        .thenComparing(BY_WORTH));
        List<String> others = all.stream()
                .filter(each -> !each.result().nothingHandedIn()
                        && !each.result().submitted().equals(best.result().submitted()))
                .map(each -> Score.of(each).share())
                .toList();
        return others.isEmpty()
                ? best
                : best.with(best.adjustment()
                        .with(Sentence.of(
                                "The best of several versions counts. After any late rule, the others are worth {0}.",
                                others)));
    }

    private List<Scored> scored(AttemptResult latest, Rubric rubric, Store store) {
        List<HandIn> own = of(latest.learner(), latest.exercise());
        Map<HandIn, AttemptResult> judged = new LinkedHashMap<>();
        for (HandIn each : own) {
            Optional.of(latest)
                    .filter(result -> result.submitted().equals(each.submitted()))
                    .or(() -> store.judged(each.learner(), each.exercise(), each.submitted()))
                    .ifPresent(result -> judged.put(each, result));
        }
        if (judged.isEmpty() || !(judged.containsValue(latest) || latest.nothingHandedIn())) {
            return List.of(rubric.scored(latest));
        }
        return candidates(List.copyOf(judged.keySet())).stream()
                .map(each -> deadlines.apply(each, rubric.scored(Objects.requireNonNull(judged.get(each)))))
                .toList();
    }
}
