package quorumbook.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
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
                .containsExactly(new Syllabus.Track(
                        "shop", "A #1: shop", List.of(LessonId.of("shop/a"), LessonId.of("kafka/acks"))));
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

    private Syllabus syllabus(String text) {
        return Syllabus.in(new Folder(temp).syllabus(text).path());
    }
}
