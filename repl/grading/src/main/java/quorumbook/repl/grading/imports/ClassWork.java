package quorumbook.repl.grading.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.imports.MoodleClass.Author;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.roster.Participants;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;

/** Who has handed in what, and when. It follows from the imports, the term and the roster, and from nothing that an earlier run computed. */
public final class ClassWork {
    private final Scopes scopes;
    private final MoodleClass moodle;
    private final Map<String, Identity> identities = new HashMap<>();
    /** For each further key of a person, the one under which their work counts. */
    private final Map<String, String> mainKeys = new HashMap<>();

    private final List<HandIn> handIns = new ArrayList<>();
    // Both by learner and exercise.
    private final Map<List<String>, List<HandIn>> drafts = new LinkedHashMap<>();
    private final Map<List<String>, List<HandIn>> elsewhere = new LinkedHashMap<>();

    private final List<HandIn> doubtfulTimes = new ArrayList<>();

    /** One author's part in an upload. */
    private record Part(Import source, Submitted upload, Author author) {
        Arrival time() {
            return author.times().stream().findFirst().orElse(upload.upload().arrival());
        }

        List<Arrival> otherTimes() {
            return author.times().stream()
                    .skip(1)
                    .filter(each -> !each.equals(Arrival.UNKNOWN))
                    .toList();
        }
    }

    /** @param roster the teacher's own, which is no worksheet */
    public ClassWork(Scopes scopes, Optional<Roster> roster) {
        this.scopes = scopes;
        moodle = new MoodleClass(scopes, roster);
        List<Part> parts = new ArrayList<>();
        Map<Import, List<String>> counted = new IdentityHashMap<>();
        for (Import source : imports().counting()) {
            counted.put(source, scopes.counted(source));
            imports().uploads(source).forEach(upload -> addParts(source, upload, parts));
        }
        joinKeys(parts);
        Set<String> graded = counted.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        Map<String, List<Part>> byLearner = parts.stream().collect(Collectors.groupingBy(this::learner));
        for (Part part : parts) {
            List<Part> own = byLearner.getOrDefault(learner(part), List.of());
            add(part, arrival(part, own), counted.getOrDefault(part.source(), List.of()), graded);
        }
        dropReplacedResults();
        addUngradedWork();
    }

    private void addParts(Import source, Submitted upload, List<Part> parts) {
        List<Author> authors = upload.identity().site() == Identity.Site.MOODLE
                ? moodle.authors(upload, source)
                : List.of(new Author(upload.key(), Optional.empty(), false, List.of()));
        authors.forEach(each -> parts.add(new Part(source, upload, each)));
    }

    /** Moodle's numbers grow with each assignment, so a student keeps the key of their first upload. */
    private void joinKeys(List<Part> parts) {
        Map<Student, String> first = new HashMap<>();
        List<Part> ofStudents = parts.stream()
                .filter(each -> each.author().student().isPresent())
                .sorted(Comparator.comparing(
                                (Part each) -> each.upload().identity().hidesName())
                        .thenComparing(each -> moodle.isOfAGroup(each.upload(), each.source()))
                        .thenComparing(each -> each.upload().identity().id().length())
                        .thenComparing(each -> each.upload().identity().id())
                        .thenComparing(each -> each.author().key()))
                .toList();
        parts.forEach(each -> identities.put(each.author().key(), each.upload().identity()));
        for (Part each : ofStudents) {
            Student student = each.author().student().orElseThrow();
            String main = first.computeIfAbsent(student, any -> each.author().key());
            mainKeys.put(each.author().key(), main);
            identities.put(main, new Identity(student.label(), Identity.Site.MOODLE, student.participant(), ""));
        }
        for (Part each : parts) {
            if (!each.upload().anonymousKey().isEmpty()) {
                mainKeys.put(each.upload().anonymousKey(), learner(each));
            }
        }
    }

    private String learner(Part part) {
        return mainKeys.getOrDefault(part.author().key(), part.author().key());
    }

    /**
     * If two different uploads of one student get the same time, one of them was given with another download's worksheet. It then takes its
     * time from another worksheet that it was given with. If both have one, the earlier import does.
     */
    private Arrival arrival(Part part, List<Part> ofSameLearner) {
        if (part.author().times().isEmpty() || part.time().equals(Arrival.UNKNOWN)) {
            return part.time();
        }
        List<Part> rivals = ofSameLearner.stream()
                .filter(other -> other.upload().upload().equals(part.upload().upload())
                        && other.time().equals(part.time()))
                .filter(other -> scopes.named(other.source()).equals(scopes.named(part.source())))
                .filter(other ->
                        !other.upload().fingerprint().equals(part.upload().fingerprint()))
                .toList();
        if (part.otherTimes().isEmpty()) {
            if (rivals.stream().anyMatch(other -> other.otherTimes().isEmpty())) {
                doubtfulTimes.add(handIn(part, "", "", part.time()));
            }
            return part.time();
        }
        boolean givesWay = rivals.stream()
                .anyMatch(other -> other.otherTimes().isEmpty()
                        || other.source().number() > part.source().number());
        return givesWay ? part.otherTimes().get(0) : part.time();
    }

    private void add(Part part, Arrival arrival, List<String> counted, Set<String> graded) {
        Submitted upload = part.upload();
        for (String exercise : counted) {
            List<HandIn> texts = texts(part, exercise, arrival);
            Optional<Problem> problem = Optional.ofNullable(upload.problems().get(exercise));
            if (part.author().isDraft() && !texts.isEmpty()) {
                addTo(drafts, texts);
                problem = Optional.of(Problem.DRAFT);
            } else if (texts.isEmpty() && part.source().kind() != Kind.EARLIER_RELEASE) {
                problem = problem.or(() -> Optional.of(Problem.MISSING));
            } else {
                handIns.addAll(texts);
            }
            problem.ifPresent(
                    each -> handIns.add(handIn(part, exercise, "", arrival).with(each)));
        }
        // An anonymous learner is another row in each assignment, so nobody can tell whether their other work is
        // missing.
        boolean isAnonymous = part.author()
                .student()
                .map(Student::isAnonymous)
                .orElse(upload.identity().hidesName());
        upload.texts().keySet().stream()
                .filter(exercise -> !isAnonymous && graded.contains(exercise) && !counted.contains(exercise))
                .forEach(exercise -> addTo(elsewhere, texts(part, exercise, arrival)));
        if (part.source().kind() == Kind.DOWNLOAD && upload.identity().site() == Identity.Site.MOODLE) {
            moodle.week(part.source())
                    .recipients()
                    .computeIfAbsent(upload.identity().id(), any -> new TreeSet<>())
                    .add(learner(part));
        }
    }

    private List<HandIn> texts(Part part, String exercise, Arrival ofUpload) {
        return part.upload().versionsOf(exercise).stream()
                .map(each -> handIn(
                        part, exercise, each.sha256(), part.author().times().isEmpty() ? each.arrival() : ofUpload))
                .toList();
    }

    private HandIn handIn(Part part, String exercise, String sha256, Arrival arrival) {
        return new HandIn(learner(part), exercise, sha256, Optional.empty(), arrival, part.upload(), part.source());
    }

    private static void addTo(Map<List<String>, List<HandIn>> byAnswer, List<HandIn> texts) {
        texts.forEach(each -> byAnswer.computeIfAbsent(each.answer(), any -> new ArrayList<>())
                .add(each));
    }

    /** An earlier release's result without a time, or under a group's name, gives way to the download that has this upload. */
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

    /** A folder may have a late joiner's work for an exercise that the command has not named. That is no missing work. */
    private void addUngradedWork() {
        Set<List<String>> withText =
                handIns.stream().filter(HandIn::isText).map(HandIn::answer).collect(Collectors.toSet());
        drafts.keySet().removeAll(withText);
        elsewhere.keySet().removeAll(withText);
        for (HandIn each : uncounted()) {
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

    /** In the order of their imports. */
    public List<HandIn> handIns() {
        return Collections.unmodifiableList(handIns);
    }

    /** For each answer without a text that counts: its latest draft, or else its latest text in an import for other exercises. */
    public List<HandIn> uncounted() {
        Map<List<String>, List<HandIn>> all = new LinkedHashMap<>(elsewhere);
        all.putAll(drafts);
        return all.values().stream()
                .map(own -> HandIns.inOrder(own).get(own.size() - 1))
                .toList();
    }

    public boolean isDraft(HandIn uncounted) {
        return drafts.containsKey(uncounted.answer());
    }

    /** The uploads that have the time of another upload. */
    public List<HandIn> doubtfulTimes() {
        return Collections.unmodifiableList(doubtfulTimes);
    }

    public List<MoodleWeek> moodleWeeks() {
        return moodle.weeks();
    }

    public Participants participants() {
        return moodle.participants();
    }

    /** Those that have any hand-in, with the further keys of the same people. */
    public Set<String> keys() {
        Set<String> keys = handIns.stream().map(HandIn::learner).collect(Collectors.toCollection(TreeSet::new));
        mainKeys.forEach((key, main) -> {
            if (keys.contains(main)) {
                keys.add(key);
            }
        });
        return keys;
    }

    /** A classroom's present names stay, because the teacher can correct them there. */
    public Learners learners(Learners stored) {
        Map<String, Identity> own = new HashMap<>(identities);
        own.keySet()
                .removeIf(key -> stored.identity(key).site() == Identity.Site.CLASSROOM
                        && own.get(key).site() != Identity.Site.MOODLE);
        Map<String, String> further = new HashMap<>(mainKeys);
        further.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        return stored.and(new Learners(own, further));
    }
}
