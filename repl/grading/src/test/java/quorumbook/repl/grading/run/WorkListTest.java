package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.run.WorkList.ClusterKind;
import quorumbook.repl.testing.Checkout;

class WorkListTest {
    private static final CourseContent BOOK = Checkout.BOOK;
    private static final List<GradingTask> CLASS = Stream.of("ana", "ben")
            .flatMap(learner -> Stream.of("zookeeper/tree", "kafka/acks", "zookeeper/install")
                    .map(exercise -> paper(learner, exercise)))
            .toList();

    @Test
    void whoHasAClusterGetsAllPapersForIt() {
        WorkList list = new WorkList(CLASS, WorkListTest::shape);

        assertThat(Stream.generate(() -> list.next(0)).limit(6).map(Optional::orElseThrow))
                .extracting(task -> task.exercise().name())
                .containsExactly("acks", "acks", "install", "install", "tree", "tree");
    }

    @Test
    void whoBeginsLaterGetsAnotherShapeWhereThereIsOne() {
        WorkList list = new WorkList(CLASS, WorkListTest::shape);

        GradingTask first = list.next(0).orElseThrow();
        GradingTask second = list.next(1).orElseThrow();

        assertThat(shape(second)).isNotEqualTo(shape(first));
    }

    @Test
    void helpsWithAShapeThatAnotherHasOnceNothingElseWaits() {
        WorkList list =
                new WorkList(List.of(paper("ana", "kafka/acks"), paper("ben", "kafka/acks")), WorkListTest::shape);

        list.next(0);

        assertThat(list.next(1)).map(GradingTask::learner).contains("ben");
    }

    @Test
    void leavesAShapeThatCannotBeThereTwiceToTheOneWhoHasIt() {
        WorkList list = new WorkList(
                List.of(paper("ana", "zookeeper/install"), paper("ben", "zookeeper/install")), WorkListTest::shape);

        list.next(0);

        assertThat(list.next(1)).isEmpty();
        assertThat(list.next(0)).map(GradingTask::learner).contains("ben");
    }

    @Test
    void givesEveryJobASubmissionOfAnExerciseThatNeedsNewServersEachTime() {
        List<GradingTask> papers = IntStream.range(0, 9)
                .mapToObj(each -> paper("learner-" + each, "kafka/controller-election"))
                .toList();
        WorkList list = new WorkList(papers, WorkList.ClusterKinds.of(BOOK, new Jobs(4, true)));

        assertThat(IntStream.range(0, 4).mapToObj(list::next).flatMap(Optional::stream))
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper/install, 1",
        "kafka/controller-election, 4",
        "zookeeper/first-start, 4",
        "zookeeper/tree, 4",
        "kafka/acks, 4"
    })
    void holdsJobsBackOnlyFromServersThatAreInstalledByHand(String exercise, int atOnce) {
        WorkList.ClusterKinds shapes = WorkList.ClusterKinds.of(BOOK, new Jobs(4, true));

        assertThat(shapes.of(paper("ana", exercise)).maxWorkers()).isEqualTo(atOnce);
    }

    @Test
    void whatIsPutLastIsDoneWhenNothingElseWaits() {
        WorkList list = new WorkList(
                Stream.of("ana kafka/acks", "ben kafka/acks", "cleo kafka/acks", "dora zookeeper/tree")
                        .map(each -> each.split(" "))
                        .map(each -> paper(each[0], each[1]))
                        .toList(),
                WorkListTest::shape);

        assertThat(list.next(0)).map(GradingTask::learner).contains("ana");
        list.postpone(0);

        assertThat(Stream.generate(() -> list.next(0)).limit(3).map(Optional::orElseThrow))
                .extracting(GradingTask::learner)
                .containsExactly("dora", "ben", "cleo");
    }

    @Test
    void givesTheSamePapersWhateverOrderTheyCameIn() {
        List<GradingTask> reversed = CLASS.stream()
                .sorted((one, other) -> -one.toString().compareTo(other.toString()))
                .toList();
        WorkList list = new WorkList(CLASS, WorkListTest::shape);
        WorkList other = new WorkList(reversed, WorkListTest::shape);

        assertThat(Stream.generate(() -> list.next(0)).limit(6).toList())
                .isEqualTo(Stream.generate(() -> other.next(0)).limit(6).toList());
    }

    private static ClusterKind shape(GradingTask task) {
        String name = task.exercise().name();
        return new ClusterKind(name, name.equals("install") ? 1 : Integer.MAX_VALUE);
    }

    private static GradingTask paper(String learner, String exercise) {
        return new GradingTask(learner, LessonId.of(exercise), "", "", 1);
    }
}
