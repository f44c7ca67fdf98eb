package quorumbook.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import quorumbook.answers.LiveTest.Kind;
import quorumbook.labs.LabId;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.kit.Project;
import quorumbook.repl.file.Sha256;

/** Chooses what one CI run tests on real servers. The same seed, changed files and limit give the same choice. */
final class LiveSample {
    /** For the model answers of changed exercises. */
    static final int CHANGED_MODEL_SECONDS = 110;

    /** For the tests and answers that were changed, and for the other answers of a changed exercise. */
    static final int CHANGED_SECONDS = 90;

    /** For the wrong answers that show that a kind of fault takes effect. */
    static final int FAULT_SECONDS = 60;

    /** For the share that rotates. */
    static final Map<Kind, Integer> ROTATION_SECONDS = new TreeMap<>(Map.of(
            Kind.MODEL,
            100,
            Kind.ANSWER,
            40,
            Kind.EXTENDED,
            60,
            Kind.PLATFORM,
            90,
            Kind.ATTACK,
            35,
            Kind.SANDBOX,
            60,
            Kind.POINTS,
            45));

    /** For the one test of a run that is longer than the budget of its kind. */
    static final int LONG_TEST_SECONDS = 300;

    /** A test class that runs only the parts that a system property names. */
    private record InParts(Kind kind, String testClass, String property) {}

    private static final List<InParts> IN_PARTS = List.of(
            new InParts(Kind.ATTACK, "AttackIT", "attack"),
            new InParts(Kind.SANDBOX, "SandboxIT", "sandbox"),
            new InParts(Kind.POINTS, "PointsIT", "points.labs"));

    private final String seed;
    private final Set<String> changedFiles;
    private final List<LiveTest> shuffled;
    private final Map<LiveTest, String> reasons = new LinkedHashMap<>();
    private double secondsLeft;

    private LiveSample(String seed, Set<String> changedFiles, List<LiveTest> all, double limit) {
        this.secondsLeft = limit;
        this.seed = seed;
        this.changedFiles = changedFiles;
        this.shuffled = shuffle(all, test -> test.kind() + " " + test.name());
    }

    /**
     * @param answersByFault for each kind of fault, the ids of the wrong answers that need it
     * @param limit for the estimated seconds of the whole sample. What has changed is taken first.
     */
    static LiveSample choose(
            String seed,
            Set<String> changedFiles,
            List<LiveTest> all,
            Map<String, List<String>> answersByFault,
            double limit) {
        LiveSample sample = new LiveSample(seed, changedFiles, all, limit);
        sample.take(
                "model of a changed exercise",
                CHANGED_MODEL_SECONDS,
                test -> test.kind() == Kind.MODEL && sample.isOfAChangedExercise(test));
        List<String> needingFaults =
                answersByFault.values().stream().flatMap(List::stream).toList();
        sample.take("fault", FAULT_SECONDS, test -> needingFaults.contains(test.name()));
        double left = sample.take("changed", CHANGED_SECONDS, test -> changedFiles.contains(test.file()));
        sample.take("exercise changed", left, sample::isOfAChangedExercise);
        sample.takeRotation();
        return sample;
    }

    private void takeRotation() {
        takeOneLongTest();
        // The limit may not leave time for every kind, so the kinds take turns at being first.
        for (Kind kind : shuffle(List.copyOf(ROTATION_SECONDS.keySet()), Kind::name)) {
            take("rotation", ROTATION_SECONDS.get(kind), test -> test.kind() == kind);
        }
    }

    private void takeOneLongTest() {
        shuffled.stream()
                .filter(test -> test.seconds() > ROTATION_SECONDS.getOrDefault(test.kind(), 0))
                .filter(test -> canAdd(test, LONG_TEST_SECONDS))
                .findFirst()
                .ifPresent(test -> add(test, "long"));
    }

    /** An item's place depends only on the seed and its name, so a new test does not change the order of the others. */
    private <T> List<T> shuffle(List<T> items, Function<T, String> name) {
        Map<T, String> ranks = new HashMap<>();
        items.forEach(item -> ranks.put(item, Sha256.of(seed + " " + name.apply(item))));
        return items.stream().sorted(Comparator.comparing(ranks::get)).toList();
    }

    /** Returns what is left of the budget. */
    private double take(String reason, double budget, Predicate<LiveTest> wanted) {
        double left = budget;
        for (LiveTest test : shuffled) {
            if (wanted.test(test) && canAdd(test, left)) {
                add(test, reason);
                left -= test.seconds();
            }
        }
        return left;
    }

    private boolean canAdd(LiveTest test, double budget) {
        return !reasons.containsKey(test) && test.seconds() <= Math.min(budget, secondsLeft);
    }

    private void add(LiveTest test, String reason) {
        reasons.put(test, reason);
        secondsLeft -= test.seconds();
    }

    /** A changed trial needs no new recordings, so only a live run tests it. */
    private boolean isOfAChangedExercise(LiveTest test) {
        return test.exercise()
                .filter(id -> changedFiles.stream()
                        .anyMatch(file -> file.startsWith("answers/" + id + "/")
                                || file.equals("lessons/" + id + ".md")
                                || file.startsWith(packageFolder(id))))
                .isPresent();
    }

    /** The id without hyphens. The stages of a project share its package. */
    private static String packageFolder(String exercise) {
        LabId id = LabId.of(exercise);
        LabId owner =
                Catalogue.find(id).flatMap(Project::containing).map(Project::id).orElse(id);
        return "labs/exercises/src/main/java/quorumbook/labs/"
                + owner.toString().replace("-", "") + "/";
    }

    /** Each chosen test, with why it was chosen. */
    Map<LiveTest, String> reasons() {
        return reasons;
    }

    /** Changed tests, and answers of changed exercises, that did not fit the budget. */
    List<LiveTest> changedButLeftOut() {
        return shuffled.stream()
                .filter(test -> changedFiles.contains(test.file()) || isOfAChangedExercise(test))
                .filter(test -> !reasons.containsKey(test))
                .toList();
    }

    /** One runtime for Kafka and the other for ZooKeeper, so that no cluster or class-data archive is made in both. */
    String runtime(String exercise) {
        int turn = Sha256.digest(seed)[0] + (LabId.of(exercise).track().equals("kafka") ? 1 : 0);
        return Runtimes.ALL.get(Math.floorMod(turn, Runtimes.ALL.size()));
    }

    /** The options with which {@code mvn verify} runs exactly this sample. */
    List<String> mavenOptions() {
        List<String> classes = new ArrayList<>(names(test -> test.kind() == Kind.PLATFORM));
        List<String> options = new ArrayList<>();
        classes.add("ProofIT");
        for (String runtime : Runtimes.ALL) {
            List<String> ids = names(test ->
                    test.exercise().map(this::runtime).filter(runtime::equals).isPresent());
            options.add("-Dprove." + runtime + "=" + (ids.isEmpty() ? "none" : String.join(",", ids)));
        }
        options.add("-Dprove.extended=" + String.join(",", names(test -> test.kind() == Kind.EXTENDED)));
        for (InParts each : IN_PARTS) {
            List<String> parts = names(test -> test.kind() == each.kind());
            if (!parts.isEmpty()) {
                classes.add(each.testClass());
                options.add("-D" + each.property() + "=" + String.join(",", parts));
            }
        }
        options.add("-Dit.test=" + String.join(",", classes));
        return options;
    }

    private List<String> names(Predicate<LiveTest> wanted) {
        return reasons.keySet().stream()
                .filter(wanted)
                .map(LiveTest::name)
                .distinct()
                .toList();
    }
}
