package quorumbook.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LintTest {
    private static final String TITLE = "---\ntitle: T\n---\n";

    @TempDir
    Path temp;

    @Test
    void findsNothingInOurOwnLessons() {
        assertThat(FolderLint.of(ours())).isEmpty();
    }

    @Test
    void findsNothingInTheTemplate() {
        assertThat(new LessonLint(ours().resolve("TEMPLATE.md")).problems()).isEmpty();
    }

    @Test
    void suggestsTheNearestKindOfBlock() {
        assertThat(ofTree(TITLE + "```zk rnu\nls /\n```\n")).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(4);
            assertThat(problem.description()).isEqualTo("'zk rnu' is no kind of block");
            assertThat(problem.correction()).startsWith("zk run");
        });
    }

    @Test
    void printsAsACompilerDoes() {
        assertThat(ofTree("Text.\n").get(0).toString()).isEqualTo("""
                        %s:1: error: the lesson has no title
                            instead  begin the file with three lines: ---, title: The words of the title, ---
                            then     mvn -q -pl lessons test""".formatted(temp.resolve("zookeeper/tree.md")));
    }

    @Test
    void refusesAnEmptyLadder() {
        assertThat(whats(TITLE + "```check a\n\n```\n")).containsExactly("check 'a' has an empty ladder");
    }

    @Test
    void refusesTheSameCheckTwice() {
        assertThat(whats(TITLE + "```check a\nX.\n```\n\n```check a\nY.\n```\n"))
                .containsExactly("there are two blocks 'check a' in this lesson");
    }

    @Test
    void allowsACheckAndAPredictionOfOneName() {
        assertThat(whats(TITLE + "```check a\nX.\n```\n\n```predict a\nY?\n```\n"))
                .isEmpty();
    }

    @Test
    void anUngradedPredictionNeedsOneResultAndItsReasons() {
        assertThat(whats(TITLE + "```predict a\nY?\n- [x] yes\n  > So.\n- [ ] no\n  > Not so.\n```\n"))
                .isEmpty();
        assertThat(whats(TITLE + "```predict a\nY?\n- [ ] yes\n  > So.\n- [ ] no\n```\n"))
                .containsExactlyInAnyOrder("0 options are marked as right", "this option has no explanation");
    }

    @Test
    void aDemoBlockIsEmptyAndNeedsAScript() {
        assertThat(whats(TITLE + "```demo\nText.\n```\n"))
                .containsExactlyInAnyOrder(
                        "this lesson has no recorded run to show here", "a demo block only marks a place");
    }

    @Test
    void refusesAnIdThatIsNotKebabCase() {
        assertThat(whats(TITLE + "```check treeIsBuilt\nX.\n```\n")).containsExactly("'treeIsBuilt' is no check's id");
    }

    @Test
    void refusesAPlaceholderThatIsNotClosed() {
        assertThat(ofTree(TITLE + "Good ${app}.\nBad ${app and ${}.\n"))
                .extracting(Problem::line, Problem::description)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(
                                5, "the placeholder at column 5 is not closed or not named"),
                        org.assertj.core.groups.Tuple.tuple(
                                5, "the placeholder at column 15 is not closed or not named"));
    }

    @Test
    void refusesAnUnknownKeyInTheFrontMatter() {
        assertThat(whats("---\ntitle: T\ntitel: U\n---\nText.\n"))
                .containsExactly("'titel' means nothing in the front matter");
    }

    @Test
    void refusesAFenceThatIsNeverClosed() {
        assertThat(whats(TITLE + "```zk run\nls /\n")).containsExactly("this fence is never closed");
    }

    @Test
    void refusesABlockThatMarkdownSeesAndTheReaderDoesNot() {
        assertThat(whats(TITLE + "- item\n\n  ```zk run\n  ls /\n  ```\n"))
                .containsExactly("'zk run' is inside a list or a quote");
    }

    @Test
    void refusesABlockThatTheReaderSeesAndMarkdownDoesNot() {
        assertThat(whats(TITLE + "<div>\n```zk run\nls /\n```\n</div>\n"))
                .containsExactly("Markdown does not see a block here (HTML around it?)");
    }

    @Test
    void warnsOfWordsThatBelittleButNotOfLongSentences() {
        assertThat(ofTree(TITLE + "word ".repeat(26) + "end.\n\nYou just type it.\n"))
                .allMatch(problem -> problem.severity() == Problem.Severity.WARNING)
                .extracting(Problem::description)
                .containsExactly("'just' tells who is stuck that it is easy");
    }

    @Test
    void refusesALessonThatNoTrackLists() {
        new Folder(temp).tree(TITLE + "Text.\n").write("zookeeper/orphan.md", TITLE + "Text.\n");

        assertThat(FolderLint.of(temp)).singleElement().satisfies(problem -> {
            assertThat(problem.file()).isEqualTo(temp.resolve("zookeeper/orphan.md"));
            assertThat(problem.correction()).isEqualTo("add '- orphan' to the lessons of track 'zookeeper'");
        });
    }

    @Test
    void namesTheFileThatIsNearestToAListedLessonWithoutOne() {
        new Folder(temp)
                .syllabus("tracks:\n  - name: zookeeper\n    lessons:\n      - tree\n      - node-kind\n")
                .write("zookeeper/tree.md", TITLE)
                .write("zookeeper/node-kinds.md", TITLE);

        assertThat(FolderLint.of(temp).get(0)).satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(5);
            assertThat(problem.description()).startsWith("zookeeper/node-kind is listed, but ");
            assertThat(problem.correction()).isEqualTo("the nearest that exists: zookeeper/node-kinds.md");
        });
    }

    @Test
    void saysWhatIsWrongWithABrokenSyllabus() {
        new Folder(temp).syllabus("lessons: [tree]\n");

        assertThat(FolderLint.of(temp))
                .singleElement()
                .extracting(Problem::description)
                .asString()
                .contains("syllabus.yaml:1");
    }

    private List<Problem> ofTree(String text) {
        return FolderLint.of(new Folder(temp).tree(text).path());
    }

    private List<String> whats(String text) {
        return ofTree(text).stream().map(Problem::description).toList();
    }

    private static Path ours() {
        return Path.of(System.getProperty("quorumbook.home"), "lessons");
    }
}
