package quorumbook.repl.grading.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.roster.Participants;
import quorumbook.repl.grading.roster.Roster;

/** Who has handed in what, and when. It is computed only from the imports, the assignments and the roster, never from earlier results. */
public final class ClassWork {
    private final Scopes scopes;
    private final MoodleClass moodle;
    private final AuthorKeys keys;

    private final List<HandIn> handIns = new ArrayList<>();
    // The key of both maps is a list of the learner and the exercise.
    private final Map<List<String>, List<HandIn>> drafts = new LinkedHashMap<>();
    private final Map<List<String>, List<HandIn>> inOtherImports = new LinkedHashMap<>();

    private final Set<String> learnersWithAmbiguousTimes = new TreeSet<>();

    /** @param roster the teacher's own roster, as opposed to a Moodle worksheet */
    public ClassWork(Scopes scopes, Optional<Roster> roster) {
        this.scopes = scopes;
        moodle = new MoodleClass(scopes, roster);
        List<Authorship> authorships = imports().active().stream()
                .flatMap(source ->
                        imports().uploads(source).stream().flatMap(upload -> moodle.authors(upload, source).stream()))
                .toList();
        keys = new AuthorKeys(authorships, moodle);
        Map<Integer, List<String>> importExercises =
                imports().active().stream().collect(Collectors.toMap(Import::number, scopes::gradedExercises));
        Set<String> allGradedExercises =
                importExercises.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        for (List<Authorship> ofOneLearner : authorships.stream()
                .collect(Collectors.groupingBy(keys::mainKey, TreeMap::new, Collectors.toList()))
                .values()) {
            for (Authorship authorship : ofOneLearner) {
                add(
                        authorship,
                        authorship.arrival(ofOneLearner),
                        importExercises.getOrDefault(authorship.source().number(), List.of()),
                        allGradedExercises);
                if (authorship.hasAmbiguousTime(ofOneLearner)) {
                    learnersWithAmbiguousTimes.add(keys.mainKey(authorship));
                }
            }
        }
        dropReplacedResults();
        addUngradedWork();
    }

    /** Adds one author's hand-ins for the {@code importExercises} exercises. {@code allGradedExercises} has the exercises that any import is graded for. */
    private void add(
            Authorship authorship, Arrival arrival, List<String> importExercises, Set<String> allGradedExercises) {
        Submitted upload = authorship.upload();
        for (String exercise : importExercises) {
            List<HandIn> texts = texts(authorship, exercise, arrival);
            Optional<Problem> problem = Optional.ofNullable(upload.problems().get(exercise));
            if (authorship.isDraft() && !texts.isEmpty()) {
                addTo(drafts, texts);
                problem = Optional.of(Problem.DRAFT);
            } else if (texts.isEmpty() && authorship.source().kind() != Kind.EARLIER_RELEASE) {
                problem = problem.or(() -> Optional.of(Problem.MISSING));
            } else {
                handIns.addAll(texts);
            }
            problem.ifPresent(each ->
                    handIns.add(handIn(authorship, exercise, "", arrival).with(each)));
        }
        // Record work for exercises that this import is not graded for. Skip anonymous learners, whose key differs in
        // each assignment.
        upload.texts().keySet().stream()
                .filter(exercise -> !authorship.isAnonymous()
                        && allGradedExercises.contains(exercise)
                        && !importExercises.contains(exercise))
                .forEach(exercise -> addTo(inOtherImports, texts(authorship, exercise, arrival)));
        if (authorship.source().kind() == Kind.DOWNLOAD && upload.identity().site() == Identity.Site.MOODLE) {
            moodle.assignmentOf(authorship.source())
                    .recipients()
                    .computeIfAbsent(upload.identity().id(), any -> new TreeSet<>())
                    .add(keys.mainKey(authorship));
        }
    }

    private List<HandIn> texts(Authorship authorship, String exercise, Arrival uploadArrival) {
        return authorship.upload().versionsOf(exercise).stream()
                .map(each -> handIn(
                        authorship,
                        exercise,
                        each.sha256(),
                        authorship.times().isEmpty() ? each.arrival() : uploadArrival))
                .toList();
    }

    private HandIn handIn(Authorship authorship, String exercise, String sha256, Arrival arrival) {
        return new HandIn(
                keys.mainKey(authorship),
                exercise,
                sha256,
                Optional.empty(),
                arrival,
                authorship.upload(),
                authorship.source());
    }

    private static void addTo(Map<List<String>, List<HandIn>> byAnswer, List<HandIn> texts) {
        texts.forEach(each -> byAnswer.computeIfAbsent(each.learnerAndExercise(), any -> new ArrayList<>())
                .add(each));
    }

    /** Drops a result migrated from an earlier release if it has no time or is under a group's name, and a download has the same upload. */
    private void dropReplacedResults() {
        Map<List<String>, HandIn> downloaded = new HashMap<>();
        handIns.stream()
                .filter(each -> each.source().kind() == Kind.DOWNLOAD)
                .forEach(each -> downloaded.put(List.of(each.upload().key(), each.exercise()), each));
        handIns.removeIf(each -> {
            HandIn newer = downloaded.get(List.of(each.upload().key(), each.exercise()));
            return each.source().kind() == Kind.EARLIER_RELEASE
                    && newer != null
                    && (each.isUndated() || moodle.isOfAGroup(newer.upload(), newer.source()));
        });
    }

    /**
     * Marks work as not graded, instead of missing, if it is in a folder that was imported only for other exercises. This happens, for
     * example, when a learner joins the course late.
     */
    private void addUngradedWork() {
        Set<List<String>> withText = handIns.stream()
                .filter(HandIn::hasText)
                .map(HandIn::learnerAndExercise)
                .collect(Collectors.toSet());
        drafts.keySet().removeAll(withText);
        inOtherImports.keySet().removeAll(withText);
        for (HandIn each : ungradedHandIns()) {
            if (!each.upload().identity().site().isCourseSite()) {
                handIns.add(each.with(Problem.NOT_GRADED));
            }
        }
    }

    public Imports imports() {
        return scopes.imports();
    }

    public Scopes scopes() {
        return scopes;
    }

    /** All hand-ins. The hand-ins of one learner are in the order of their imports. */
    public List<HandIn> handIns() {
        return Collections.unmodifiableList(handIns);
    }

    /**
     * The work that is not graded. For each learner and exercise without a graded answer, this is the latest draft, or else the latest
     * answer in an import for other exercises.
     */
    public List<HandIn> ungradedHandIns() {
        Map<List<String>, List<HandIn>> all = new LinkedHashMap<>(inOtherImports);
        all.putAll(drafts);
        return all.values().stream()
                .map(ofOneLearner -> HandIns.inOrder(ofOneLearner).get(ofOneLearner.size() - 1))
                .toList();
    }

    public boolean isDraft(HandIn ungradedHandIn) {
        return drafts.containsKey(ungradedHandIn.learnerAndExercise());
    }

    /** The learners who have two different uploads with the same submission time. */
    public Set<String> learnersWithAmbiguousTimes() {
        return Collections.unmodifiableSet(learnersWithAmbiguousTimes);
    }

    public List<MoodleAssignment> moodleAssignments() {
        return moodle.assignments();
    }

    public Participants participants() {
        return moodle.participants();
    }

    /** The keys of all learners with a hand-in, including their additional keys. */
    public Set<String> keys() {
        Set<String> all = handIns.stream().map(HandIn::learner).collect(Collectors.toCollection(TreeSet::new));
        all.addAll(keys.additionalKeys(all));
        return all;
    }

    public Learners learners(Learners stored) {
        return keys.addTo(stored);
    }
}
