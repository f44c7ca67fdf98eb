package quorumbook.repl.site.data;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseException;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;
import quorumbook.repl.workbook.quiz.RecordedAnswers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The failing case that the site's front page shows. It must not reveal the solution: most of a wrong answer is correct code, and the
 * student edition has no answers. So the author chooses the lines that may be shown, and the text of all other lines is removed from the
 * copied history.
 */
public record FailureExample(CourseContent content, LessonData data) {
    private static final String RECORDING = "// recording:";

    /** The example as the front page shows it. {@code introduction} is plain text, and may be empty. */
    public record Shown(String introduction, FailurePage page) {}

    /** Builds the example in the current language. Empty if the lesson has no example, or if the current checks do not fail on it. */
    public Optional<Shown> shown() {
        return content.failureExcerpt(data.lesson().id()).flatMap(excerpt -> {
            List<String> lines = Translator.current()
                    .comments(excerpt.substring(excerpt.indexOf('\n') + 1))
                    .lines()
                    .toList();
            String introduction = lines.stream()
                    .takeWhile(line -> line.startsWith("//"))
                    .map(line -> line.substring(2).strip())
                    .collect(Collectors.joining(" "));
            String code =
                    lines.stream().dropWhile(line -> line.startsWith("//")).collect(Collectors.joining("\n"));
            return data.failure()
                    .flatMap(history -> content.lab(data.lesson().id()).map(lab -> Report.of(lab, history)))
                    .flatMap(report -> FailurePage.of(report, List.of(new SourceFile("", code.strip()))))
                    .map(page -> new Shown(introduction, page));
        });
    }

    /** Stores a copy of a wrong answer's recorded history, without the hidden lines. Does nothing if the lesson has no failure example. */
    void copyFromRecording() throws IOException {
        Optional<String> source = content.failureExcerpt(data.lesson().id());
        if (source.isEmpty()) {
            return;
        }
        History history = source.get()
                .lines()
                .findFirst()
                .filter(line -> line.startsWith(RECORDING))
                .flatMap(line -> RecordedAnswers.of(content, data.lesson().id())
                        .named(line.substring(RECORDING.length()).strip()))
                .filter(answer -> !answer.isRight())
                .flatMap(RecordedAnswers::history)
                .orElseThrow(() -> new CourseException(
                        "%s.failure.jsh:1: the file must begin with '%s NAME', where NAME is a wrong answer that has a recording."
                                .formatted(data.lesson().id(), RECORDING)));
        List<String> visibleLines = source.get().lines().map(String::strip).toList();
        // Drop the thread observations, because they would name code that is not shown.
        List<Event> events = history.events().stream()
                .filter(event -> !(event instanceof Event.ThreadSeen))
                .toList();
        data.storeFailure(HistoryFile.text(data.lesson().id().toString(), new History(history.given(), events))
                .lines()
                .map(line -> withoutHiddenLines(line, visibleLines) + "\n")
                .collect(Collectors.joining()));
    }

    /** Empties the text of the event's source lines that must not be shown. Works on JSON, because several event types have such lines. */
    private static String withoutHiddenLines(String event, List<String> visibleLines) {
        JsonNode tree = JsonMapper.shared().readTree(event);
        for (JsonNode sourceLine : tree.findParents("text")) {
            if (sourceLine.has("line")
                    && !visibleLines.contains(sourceLine.path("text").asString())) {
                ((ObjectNode) sourceLine).put("text", "");
            }
        }
        return tree.toString();
    }
}
