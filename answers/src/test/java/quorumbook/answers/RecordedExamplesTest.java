package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.site.data.ExampleOutputs;
import quorumbook.repl.site.data.LessonData;

/** The site shows recorded output beside the lesson's text, so a failure in it must be one that the text is about. */
class RecordedExamplesTest {
    /** How Java, Kafka's tools, ZooKeeper's shell and the prompt report a failure. */
    private static final Pattern FAILURE = Pattern.compile(String.join(
            "|",
            "\\w+Exception\\b(?!\\$)",
            "\\b(?:ERROR|Error)\\b",
            "KeeperErrorCode = \\w+",
            "Node (?:does not exist|already exists|not empty)",
            "Ephemerals cannot have children",
            "version No is not valid",
            "Insufficient permission",
            "No server has accepted",
            "total of 0 messages",
            "\\b(?:[Cc]annot|[Cc]ould not|did not|failed)\\b"));

    @Test
    void anExampleFailsOnlyWhereAndHowItsLessonExpectsIt() throws IOException {
        List<String> recorded = new ArrayList<>();
        for (LessonId id : Answers.BOOK.syllabus().lessons()) {
            for (ExampleOutputs.Example example :
                    new LessonData(Answers.BOOK.lesson(id)).outputs().examples()) {
                String input = example.source().replaceAll("\\s+", " ");
                // A warning, such as that a killed broker cannot be reached, is in some recordings and not in others.
                FAILURE.matcher(example.outputIn("en").replaceAll(".* WARN .*", ""))
                        .results()
                        .limit(1)
                        .forEach(failure -> recorded.add(String.join(
                                " | ",
                                id.toString(),
                                input.substring(0, Math.min(input.length(), 50)).strip(),
                                failure.group())));
            }
        }

        assertThat(recorded)
                .as("record the lesson again or, if its text expects the failure, add it to expected-failures.txt")
                .containsExactlyInAnyOrderElementsOf(expected());
    }

    private static List<String> expected() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(RecordedExamplesTest.class.getResourceAsStream("expected-failures.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
