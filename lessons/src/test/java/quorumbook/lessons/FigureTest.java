package quorumbook.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.lessons.figure.Figure;
import quorumbook.lessons.figure.Figure.Change;
import quorumbook.lessons.figure.Figure.Item;
import quorumbook.lessons.figure.Figure.Row;
import quorumbook.lessons.figure.Figure.Shape;

class FigureTest {
    @TempDir
    Path folder;

    /** The fence opens in line 4. */
    private Lesson lesson(String kind, String text) {
        return new Folder(folder)
                .tree("---\ntitle: Tree\n---\n```figure " + kind + "\n" + text + "\n```\n")
                .readTree();
    }

    private Figure figure(String kind, String text) {
        return ((Block.Figure) lesson(kind, text).blocks().get(0)).figure();
    }

    @Test
    void theStateCarriesOverAndEachStepKnowsWhatItChanged() {
        Figure figure = figure("logs", """
                Title
                b1 [leader]: a _ | c@2?
                1. One.
                2. Two.
                   b1 [down since 5]
                   b2: a
                3. Three.
                   b2: a ~b
                   remove b1""");

        assertThat(figure.frames())
                .extracting(frame -> frame.rows().stream().map(Row::change).toList())
                .containsExactly(
                        List.of(Change.NONE, Change.ABSENT),
                        List.of(Change.STATUS, Change.ADDED),
                        List.of(Change.REMOVED, Change.ITEMS));
        Row down = figure.frames().get(1).rows().get(0);
        assertThat(down.role()).isEqualTo(Figure.Role.DOWN);
        assertThat(down.items())
                .containsExactly(
                        new Item("a", Shape.PLAIN, 0, 1, "", false),
                        new Item("", Shape.BOUNDARY, 2, 2, "", false),
                        new Item("c", Shape.UNSAFE, 2, 3, "2", false));
        assertThat(figure.frames().get(2).rows().get(1).items())
                .extracting(Item::shape, Item::isNew)
                .containsExactly(tuple(Shape.PLAIN, false), tuple(Shape.DISCARDED, true));
    }

    @Test
    void aZnodeFollowsItsImpliedParentAndIsRemovedWithIt() {
        Figure figure = figure("tree", "Title\n/a/x\n/ab\n1. One.\n   /a/y\n2. Two.\n   remove /a");

        assertThat(figure.frames().get(1).rows())
                .extracting(Row::name, Row::change)
                .containsExactly(
                        tuple("/a", Change.REMOVED),
                        tuple("/a/x", Change.REMOVED),
                        tuple("/a/y", Change.REMOVED),
                        tuple("/ab", Change.NONE));
    }

    @Test
    void aTranslationGetsOnlyTextsWithWordsAndCannotChangeTheStructure() {
        Figure english = figure("lanes", """
                Title
                group coordinator [leader]
                zk1
                1. One.
                   zk1 -> group coordinator: create /a
                   zk1: get() 0x8 P0 /a/b ISR NodeDeleted acks=all
                   zk1: ${app}
                2. Two.""");
        List<String> asked = new ArrayList<>();

        Figure translated = english.translated(text -> {
            asked.add(text);
            return "x: [y], -> z";
        });

        assertThat(asked).containsOnly("Title", "group coordinator", "leader", "One.", "create /a", "Two.");
        assertThat(translated.withTexts(any -> "")).isEqualTo(english.withTexts(any -> ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pie      | T;a;1. x;2. x                        | 4 | pie' is not a kind of figure
            lanes    | T;a;1. x                             | 4 | too few steps: 1
            lanes    | T;1. x;2. x                          | 4 | nothing to draw
            lanes    | 1. x;  a;2. x                        | 5 | has no title
            lanes    | T;a;b;1. x;  a -> c: hi;2. x         | 9 | there is no lane 'c'
            lanes    | T;a;1. x;  b: a note;2. x            | 8 | there is no lane 'b'
            lanes    | T;a;b;c;d;e;f;1. x;2. x              | 11 | no room for 6 lanes
            lanes    | T;a;1. x;3. x                        | 8 | step 2 has the number 3
            lanes    | T;a;1. x;goes on;2. x                | 8 | neither a step nor indented
            servers  | T;a;group g: a, b;1. x;2. x          | 7 | there is no row 'b'
            servers  | T;a;1. x;  remove group g;2. x       | 8 | there is no group g to remove
            servers  | T;a [leader;1. x;2. x                | 6 | is not a line of a figure
            logs     | T;a: abcdefghijklm;1. x;2. x         | 6 | has 13 characters, which is too long
            logs     | T;a: x;mark end: last;1. x;2. x      | 7 | last' is not a place for a mark
            tree     | T;workers;1. x;2. x                  | 6 | is not the path of a znode
            timeline | T;a: 0-5 up, 4-8 down;1. x;2. x      | 6 | overlaps another bar
            timeline | T;a: alive;1. x;2. x                 | 6 | neither a bar nor a moment
            """)
    void aMistakeIsReportedOnceWithItsLineAndTheLearnerSeesTheText(String kind, String lines, int line, String what) {
        Lesson lesson = lesson(kind, lines.replace(';', '\n'));

        assertThat(lesson.blocks()).singleElement().isInstanceOf(Block.Prose.class);
        assertThat(FolderLint.of(folder)).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(line);
            assertThat(problem.description()).contains(what);
        });
    }
}
