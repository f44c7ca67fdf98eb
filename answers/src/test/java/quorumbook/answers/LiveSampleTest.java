package quorumbook.answers;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.answers.LiveTest.Kind;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.fault.Fault;
import quorumbook.repl.proof.Answer;

@Tag("slow")
class LiveSampleTest {
    private static final double NO_LIMIT = Double.MAX_VALUE;
    private static final List<LiveTest> ALL = new ArrayList<>();
    private static final Map<String, List<String>> BY_FAULT = LiveSampleMain.answersByFault();

    @BeforeAll
    static void findTheLiveTests() throws IOException {
        ALL.addAll(LiveTests.all());
    }

    private static LiveSample sample(String seed, String... changed) {
        return LiveSample.choose(seed, Set.of(changed), ALL, BY_FAULT, NO_LIMIT);
    }

    private static List<String> names(LiveSample sample) {
        return sample.reasons().keySet().stream().map(LiveTest::name).toList();
    }

    private static Set<String> namesOverTime(List<LiveTest> candidates) {
        Set<String> names = new HashSet<>();
        for (int commit = 0; commit < 200; commit++) {
            names.addAll(names(LiveSample.choose("commit " + commit, Set.of(), candidates, BY_FAULT, NO_LIMIT)));
        }
        return names;
    }

    private static double seconds(LiveSample sample, Predicate<LiveTest> wanted, String reason) {
        return sample.reasons().entrySet().stream()
                .filter(chosen ->
                        wanted.test(chosen.getKey()) && chosen.getValue().endsWith(reason))
                .mapToDouble(chosen -> chosen.getKey().seconds())
                .sum();
    }

    @Test
    void everyModelAnswerAndEveryFaultHasItsTurn() {
        List<LiveTest> candidates = ALL.stream()
                .filter(test -> test.kind() == Kind.MODEL
                        || BY_FAULT.values().stream().anyMatch(ids -> ids.contains(test.name())))
                .toList();
        Set<String> names = namesOverTime(candidates);

        assertThat(Catalogue.labs()).allSatisfy(lab -> assertThat(names).contains(lab.id() + "/answer"));
        assertThat(BY_FAULT.values()).allSatisfy(ids -> assertThat(names).containsAnyElementsOf(ids));
    }

    @Test
    void everyKindOfFaultThatAnExerciseInjectsHasAWrongAnswerThatNeedsIt() {
        List<String> injected = MainClasses.ALL.that(resideInAnyPackage("quorumbook.labs..")).stream()
                .filter(type -> !type.getPackageName().equals(Fault.class.getPackageName()))
                .flatMap(type -> type.getConstructorCallsFromSelf().stream())
                .map(JavaConstructorCall::getTargetOwner)
                .filter(type -> type.isAssignableTo(Fault.class))
                .map(JavaClass::getSimpleName)
                .toList();

        assertThat(injected).isNotEmpty();
        assertThat(BY_FAULT.keySet())
                .as("add the line '// needs fault: KIND' to a wrong answer that passes without that fault")
                .containsAll(injected);
    }

    @Test
    void onlyAShareOfTheAnswersRunsTheExtendedCheck() {
        LiveSample sample = sample("a commit");
        List<String> chosen = sample.reasons().keySet().stream()
                .filter(test -> test.kind() == Kind.EXTENDED)
                .map(LiveTest::name)
                .toList();

        assertThat(sample.mavenOptions()).contains("-Dprove.extended=" + String.join(",", chosen));
        assertThat(chosen).isNotEmpty();
        assertThat(Answers.withIds(List.of("zookeeper/lock/answer"))).noneMatch(Answer::isExtended);
    }

    @Test
    void gradesThePointsOfOneExercise() {
        assertThat(sample("a commit").mavenOptions()).anyMatch(option -> option.matches("-Dpoints\\.labs=[\\w/-]+"));
        assertThat(ALL).extracting(LiveTest::name).doesNotContain("PointsIT");
    }

    @Test
    void isTheSameForOneSeedAndDiffersForAnother() {
        assertThat(sample("a commit").mavenOptions())
                .isEqualTo(sample("a commit").mavenOptions())
                .isNotEqualTo(sample("another commit").mavenOptions());
    }

    @Test
    void hasAllAnswersOfAChangedExerciseAndAChangedTest() {
        LiveSample sample = sample(
                "a commit", "lessons/zookeeper/tree.md", "labs/core/src/test/java/quorumbook/labs/real/FaultsIT.java");

        assertThat(names(sample)).contains("FaultsIT");
        assertThat(ALL)
                .filteredOn(test -> test.name().startsWith("zookeeper/tree/"))
                .isNotEmpty()
                .isSubsetOf(sample.reasons().keySet());
        assertThat(sample.changedButLeftOut()).isEmpty();
    }

    @Test
    void hasAllAnswersOfAnExerciseWhoseJavaHasChanged() {
        LiveSample sample =
                sample("a commit", "labs/exercises/src/main/java/quorumbook/labs/zookeeper/nodekinds/NodeKinds.java");

        assertThat(ALL)
                .filteredOn(test -> test.name().startsWith("zookeeper/node-kinds/"))
                .isNotEmpty()
                .isSubsetOf(sample.reasons().keySet());
    }

    @Test
    void staysWithinItsBudgetsWhenEverythingHasChanged() {
        LiveSample sample =
                sample("a commit", ALL.stream().map(LiveTest::file).distinct().toArray(String[]::new));

        assertThat(seconds(sample, test -> true, "changed"))
                .isPositive()
                .isLessThanOrEqualTo(LiveSample.CHANGED_SECONDS);
        assertThat(seconds(sample, test -> true, "model of a changed exercise"))
                .isPositive()
                .isLessThanOrEqualTo(LiveSample.CHANGED_MODEL_SECONDS);
        assertThat(seconds(sample, test -> true, "") - seconds(sample, test -> true, "long"))
                .as("the total that, with the long test, fits the default limit of .ci/live-sample")
                .isLessThanOrEqualTo(690);
        assertThat(sample.changedButLeftOut()).isNotEmpty();
        LiveSample.ROTATION_SECONDS.forEach((kind, budget) -> assertThat(
                        seconds(sample, test -> test.kind() == kind, "rotation"))
                .isLessThanOrEqualTo(budget));
    }

    @Test
    void aLimitHoldsForTheWholeSampleAndKeepsWhatHasChanged() {
        Set<String> changed = Set.of("lessons/zookeeper/tree.md");

        LiveSample sample = LiveSample.choose("a commit", changed, ALL, BY_FAULT, 150);

        assertThat(seconds(sample, test -> true, "")).isLessThanOrEqualTo(150);
        assertThat(names(sample)).contains("zookeeper/tree/answer");
        assertThat(sample.changedButLeftOut()).isEmpty();
    }

    @Test
    void everyKindOfTestHasItsTurnWithinALimit() {
        Stream<LiveTest> chosen = IntStream.range(0, 40)
                .mapToObj(commit -> LiveSample.choose("commit " + commit, Set.of(), ALL, BY_FAULT, 200))
                .flatMap(sample -> sample.reasons().keySet().stream());

        assertThat(chosen).extracting(LiveTest::kind).contains(Kind.values());
    }

    @Test
    void longTestsTakeTurnsOneAtATime() {
        List<LiveTest> longTests = Stream.of(Kind.values())
                .map(kind -> new LiveTest(kind, kind.name(), LiveSample.LONG_TEST_SECONDS, "", Optional.empty()))
                .toList();

        assertThat(names(LiveSample.choose("a commit", Set.of(), longTests, Map.of(), NO_LIMIT)))
                .hasSize(1);
        assertThat(namesOverTime(longTests)).hasSameSizeAs(longTests);
    }

    @Test
    void everyLiveTestFitsABudget() {
        assertThat(ALL)
                .as("a longer test would never be chosen: split it, or raise the budget")
                .allSatisfy(test -> assertThat(test.seconds()).isLessThanOrEqualTo(LiveSample.LONG_TEST_SECONDS));
        assertThat(ALL).extracting(LiveTest::kind).contains(Kind.values());
    }

    @Test
    void everyExerciseRunsInBothRuntimesOverTime() {
        Set<String> seen = new HashSet<>();
        for (int commit = 0; commit < 20; commit++) {
            LiveSample sample = LiveSample.choose("commit " + commit, Set.of(), List.of(), Map.of(), NO_LIMIT);
            Catalogue.labs()
                    .forEach(lab -> seen.add(lab.id() + sample.runtime(lab.id().toString())));
        }

        assertThat(seen).hasSize(Catalogue.labs().size() * Runtimes.ALL.size());
    }
}
