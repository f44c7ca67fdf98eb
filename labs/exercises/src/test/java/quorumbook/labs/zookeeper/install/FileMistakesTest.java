package quorumbook.labs.zookeeper.install;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Typos;

class FileMistakesTest {
    private static Verdict explained(String key, String zooCfg) {
        return FileMistakes.withExplanation(
                Verdict.fail(key + " as in the table", "something else", "zoo.cfg"), zooCfg);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "tickTime|tickTime=900 # ms|a comment needs a line of its own",
                "clientPort|clientPort=2181 // usual|a comment needs a line of its own",
                "dataDir|dataDir=/a/zk1\\data|write / instead",
                "tickTime|t\0i\0c\0k\0|UTF-16"
            })
    void namesTheCause(String key, String line, String cause) {
        assertThat(explained(key, line + "\n"))
                .isInstanceOfSatisfying(
                        Verdict.Fail.class, fail -> assertThat(fail.actual()).contains(cause));
    }

    @Test
    void namesAByteOrderMarkAndMakesItVisible() {
        assertThat(explained("tickTime", "\uFEFFtickTime=900").toString()).contains("byte order mark");
        assertThat(Typos.visible("\uFEFF1")).isEqualTo("[\\uFEFF1]");
    }

    @Test
    void saysNothingOfALineThatTheVerdictIsNotAbout() {
        assertThat(explained("initLimit", "tickTime=900 # ms\ninitLimit=4").toString())
                .doesNotContain("comment");
    }
}
