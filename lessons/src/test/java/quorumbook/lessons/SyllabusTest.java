package quorumbook.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyllabusTest {
    private static final String TWO_TRACKS = """
            # order
            tracks:
              - name: welcome
                title: "Welcome"   # quoted
                lessons: [first-steps]
              - name: zookeeper
                title: ZooKeeper
                lessons:
                  - tree
                  - node-kinds
            """;

    @TempDir
    Path temp;

    @Test
    void leadsFromLessonToLessonAcrossTracks() {
        Syllabus syllabus = syllabus(TWO_TRACKS);

        assertThat(syllabus.first()).isEqualTo(LessonId.of("welcome/first-steps"));
        assertThat(syllabus.next(LessonId.of("welcome/first-steps"))).contains(LessonId.of("zookeeper/tree"));
        assertThat(syllabus.previous(LessonId.of("zookeeper/tree"))).contains(LessonId.of("welcome/first-steps"));
    }

    @Test
    void noBreakSpacesAreSpaces() {
        assertThat(syllabus(TWO_TRACKS.replace(' ', '\u00a0')).lessons())
                .isEqualTo(syllabus(TWO_TRACKS).lessons());
    }

    @Test
    void theGradersJavaLevelIs17UnlessTheCourseSaysOtherwise() {
        assertThat(syllabus(TWO_TRACKS).javaLevel()).isEqualTo(17);
        assertThat(syllabus("java-level: 21\n" + TWO_TRACKS).javaLevel()).isEqualTo(21);
        assertThatThrownBy(() -> syllabus("java-level: 8\n" + TWO_TRACKS)).hasMessageContaining("from 17 on");
    }

    @Test
    void endsAtBothEnds() {
        Syllabus syllabus = syllabus(TWO_TRACKS);

        assertThat(syllabus.previous(syllabus.first())).isEmpty();
        assertThat(syllabus.next(LessonId.of("zookeeper/node-kinds"))).isEmpty();
        assertThat(syllabus.next(LessonId.of("kafka/unlisted"))).isEmpty();
    }

    @Test
    void findsALessonByItsNameOrAnUnmistakableBeginning() {
        Syllabus syllabus = syllabus(TWO_TRACKS);

        assertThat(syllabus.find("tree")).contains(LessonId.of("zookeeper/tree"));
        assertThat(syllabus.find("node")).contains(LessonId.of("zookeeper/node-kinds"));
        assertThat(syllabus.find("zookeeper/")).isEmpty();
        assertThat(syllabus.find("")).isEmpty();
    }

    @Test
    void knowsWhatATypoMeant() {
        assertThat(syllabus(TWO_TRACKS).nearest("teer")).containsExactly(LessonId.of("zookeeper/tree"));
    }

    @Test
    void readsAnyFormOfYaml() {
        Syllabus syllabus =
                syllabus("\uFEFF{answers: no, tracks: [{name: shop, title: 'A #1: shop', lessons: [a, kafka/acks]}]}");

        assertThat(syllabus.tracks())
                .extracting(Syllabus.Track::name, Syllabus.Track::title, Syllabus.Track::lessons)
                .containsExactly(
                        tuple("shop", "A #1: shop", List.of(LessonId.of("shop/a"), LessonId.of("kafka/acks"))));
        assertThat(syllabus.showsAnswers()).isFalse();
    }

    @Test
    void saysWhichLineItDoesNotUnderstand() {
        assertThatThrownBy(() -> syllabus("tracks:\n  - name: zookeeper\n    lesons: [tree]\n"))
                .isInstanceOf(LessonException.class)
                .hasMessageContaining("syllabus.yaml:3: unknown key 'lesons'");
    }

    @Test
    void refusesATrackWithoutLessons() {
        assertThatThrownBy(() -> syllabus("tracks:\n  - name: zookeeper\n    lessons:\n"))
                .hasMessageContaining("syllabus.yaml:2: track 'zookeeper' has no lessons");
    }

    @Test
    void refusesAnEmptySyllabus() {
        assertThatThrownBy(() -> syllabus("")).hasMessageContaining("lists no lesson");
    }

    @Test
    void readsChaptersAndTheEstimatesOfEachLesson() {
        Syllabus syllabus = syllabus("""
                tracks:
                  - name: shop
                    chapters:
                      - title: Basics
                        lessons:
                          - {name: opening, difficulty: easy, minutes: 10}
                          - closing
                      - title: More
                        lessons:
                          - name: kafka/acks
                            minutes: 30
                """);

        assertThat(syllabus.tracks().get(0).chapters())
                .extracting(Syllabus.Chapter::title)
                .containsExactly(Optional.of("Basics"), Optional.of("More"));
        assertThat(syllabus.tracks().get(0).chapters())
                .flatExtracting(Syllabus.Chapter::entries)
                .containsExactly(
                        new Syllabus.Entry(
                                LessonId.of("shop/opening"), Optional.of(Difficulty.EASY), OptionalInt.of(10)),
                        new Syllabus.Entry(LessonId.of("shop/closing"), Optional.empty(), OptionalInt.empty()),
                        new Syllabus.Entry(LessonId.of("kafka/acks"), Optional.empty(), OptionalInt.of(30)));
        assertThat(syllabus.next(LessonId.of("shop/closing"))).contains(LessonId.of("kafka/acks"));
        assertThat(syllabus.lineOf(LessonId.of("kafka/acks"))).isEqualTo(10);
    }

    @Test
    void aTrackWithoutChaptersHasOneWithoutATitle() {
        assertThat(syllabus(TWO_TRACKS).tracks().get(1).chapters())
                .extracting(Syllabus.Chapter::title, Syllabus.Chapter::lessons)
                .containsExactly(tuple(
                        Optional.empty(), List.of(LessonId.of("zookeeper/tree"), LessonId.of("zookeeper/node-kinds"))));
    }

    @Test
    void aMistakeInAChapterIsReportedWithItsLineAndARemedy() {
        assertRefused("chapters: [{lessons: [a]}]", "this chapter has no title; add 'title: TITLE'");
        assertRefused("chapters: [{title: A}]", "chapter 'A' has no lessons; list one");
        assertRefused("chapters: [a]", "expected 'key: value' here; a chapter has the keys title, lessons");
        assertRefused("chapters: [{title: A, lessons: [a]}, {title: B, lessons: [a]}]", "shop/a is listed twice");
        assertRefused(
                "lessons: [a]\n    chapters: [{title: B, lessons: [b]}]",
                "track 'shop' has both lessons and chapters; move these lessons into a chapter");
    }

    @Test
    void aMistakeInALessonsEntryIsReportedWithItsLineAndARemedy() {
        assertRefused("lessons: [{minutes: 5}]", "this lesson has no name; add 'name: LESSON'");
        assertRefused("lessons: [{a: easy}]", "unknown key 'a'; a lesson has the keys name, difficulty, minutes");
        assertRefused("lessons: [{name: a, difficulty: 2}]", "'2' is not a difficulty; write easy, medium or hard");
        for (String minutes : List.of("0", "-5", "1.5", "10 min", "99999999999")) {
            assertRefused(
                    "lessons: [{name: a, minutes: " + minutes + "}]",
                    "'" + minutes + "' is not a number of minutes from 1 to 999; write, for example, 'minutes: 15'");
        }
    }

    @Test
    void theShortNameOfALessonFindsThatLesson() {
        Syllabus syllabus = syllabus("tracks: [{name: a, lessons: [intro]}, {name: b, lessons: [intro, end]}]");

        assertThat(syllabus.lessons()).extracting(syllabus::shortName).containsExactly("intro", "b/intro", "end");
    }

    private void assertRefused(String thirdLine, String message) {
        assertThatThrownBy(() -> syllabus("tracks:\n  - name: shop\n    " + thirdLine + "\n"))
                .isInstanceOf(LessonException.class)
                .hasMessageContaining("syllabus.yaml:3: " + message);
    }

    private Syllabus syllabus(String text) {
        return Syllabus.in(new Folder(temp).syllabus(text).path());
    }
}
