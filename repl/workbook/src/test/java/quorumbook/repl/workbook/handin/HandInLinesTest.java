package quorumbook.repl.workbook.handin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HandInLinesTest {
    private static final Map<String, String> GIVEN =
            Map.of("app", "/shop-4f2a", "apple", "red-77", "n", "3", "port", "2181");

    @Test
    void aSavedLineFitsOtherValues() {
        List<String> lines = HandInLines.withGivenNames(List.of("zk create /shop-4f2a/x red-77", "int n = 3;"), GIVEN);
        assertThat(lines).containsExactly("zk create ${app}/x ${apple}", "int n = 3;");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "zk.create(\"/shop-4f2a/x\", v);           | zk.create((given(\"app\") + \"/x\"), v);",
                "String a = \"/shop-4f2a\";               | String a = given(\"app\");",
                "\"/shop-4f2a/red-77\".getBytes()         | (given(\"app\") + \"/\" + given(\"apple\")).getBytes()",
                "f(\"say \\\"/shop-4f2a\\\"\", 'x', '\"')   | f((\"say \\\"\" + given(\"app\") + \"\\\"\"), 'x', '\"')",
                "f(\"\", \"port=2181\", \"12181\", \"3\")    | f(\"\", (\"port=\" + given(\"port\")), \"12181\", \"3\")",
                "/* \"/ */ f(\"/shop-4f2a\") // it's so    | /* \"/ */ f(given(\"app\")) // it's so",
                "switch (a) { case \"red-77\" -> f(\"red-77\"); } | switch (a) { case \"red-77\" -> f(given(\"apple\")); }",
                "switch (a) { case \"b:\", \"red-77\": f(); }  | switch (a) { case \"b:\", \"red-77\": f(); }"
            })
    void aValueInAStringOfJavaIsWrittenByItsName(String typed, String saved) {
        assertThat(HandInLines.withGivenNames(List.of(typed), GIVEN)).containsExactly(saved);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String a = \"\"\"\n  /shop-4f2a \\\"\"\" and \"red-77\"\n\"\"\";",
                "@Deprecated(since = \"red-77\") void f() {}",
                "f(); // \"/shop-4f2a\"",
                "/* \"/shop-4f2a\" */ f();",
                "f(\"\\red-77\", 2181);",
                "/predict colour \"red-77\""
            })
    void whatIsNoStringOrMustBeAConstantStaysAsTyped(String typed) {
        assertThat(HandInLines.withGivenNames(List.of(typed), GIVEN)).containsExactly(typed);
    }

    @Test
    void aStringMayBeLong() {
        String typed = "f(\"" + "a\\n".repeat(100_000) + "\");";
        assertThat(HandInLines.withGivenNames(List.of(typed), GIVEN)).containsExactly(typed);
    }

    @Test
    void shortValuesAreLeftAloneSinceTheyMayMeanSomethingElse() {
        assertThat(HandInLines.withGivenNames(List.of("kafka-topics --partitions 3"), GIVEN))
                .containsExactly("kafka-topics --partitions 3");
    }
}
