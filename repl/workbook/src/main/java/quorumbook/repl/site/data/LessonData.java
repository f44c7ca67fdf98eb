package quorumbook.repl.site.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.history.HistoryFormatException;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.repl.course.CourseException;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.proof.MachineNames;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.json.JsonMapper;

/** The files beside a lesson that only the static site uses. Reading a damaged file throws a {@link CourseException}. */
public record LessonData(Lesson lesson) {
    private static final String EXAMPLES = ".examples.json";
    private static final String DEMO_SCRIPT = ".demo.jsh";
    private static final String DEMO = ".demo.jsonl";
    private static final String FAILURE = ".failure.jsonl";
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    public ExampleOutputs outputs() {
        return parse(EXAMPLES, text -> JsonMapper.shared().readValue(text, ExampleOutputs.class))
                .filter(outputs -> outputs.version() == ExampleOutputs.VERSION)
                .orElse(ExampleOutputs.NONE);
    }

    public List<Block.Run> examplesWithoutOutput() {
        return lesson.runs().stream().skip(outputs().validFor(lesson).size()).toList();
    }

    /** The inputs of the lesson's demo, which are typed after the examples. The comments, which are captions, are removed. */
    Optional<String> demoScript() {
        return parse(DEMO_SCRIPT, script -> script.replaceAll("(?m)^//.*\\R?", ""));
    }

    public Optional<History> demo() {
        return history(DEMO);
    }

    Optional<History> failure() {
        return history(FAILURE);
    }

    /** Whether the site would lack something that {@link ExampleRecorder} can record. */
    public boolean needsRecording() {
        return !examplesWithoutOutput().isEmpty() || (demoScript().isPresent() && demo().isEmpty());
    }

    void store(ExampleOutputs outputs, MachineNames names) throws IOException {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        String json = JsonMapper.shared()
                .writer()
                .with(new DefaultPrettyPrinter().withArrayIndenter(lines).withObjectIndenter(lines))
                .writeValueAsString(outputs);
        AtomicFiles.write(file(EXAMPLES), names.removeFrom(json) + "\n");
    }

    void storeDemo(History history, MachineNames names) throws IOException {
        AtomicFiles.write(
                file(DEMO), names.removeFrom(HistoryFile.text(lesson.id().toString(), history)));
    }

    void storeFailure(String history) throws IOException {
        AtomicFiles.write(file(FAILURE), history);
    }

    private Optional<History> history(String suffix) {
        return parse(suffix, text -> {
            HistoryFile.Kept parsed =
                    HistoryFile.parse(String.valueOf(file(suffix).getFileName()), text);
            if (!parsed.complaints().isEmpty()) {
                throw damaged(suffix, parsed.complaints().get(0));
            }
            return parsed.history();
        });
    }

    private <T> Optional<T> parse(String suffix, Function<String, T> parser) {
        try {
            return Files.exists(file(suffix))
                    ? Optional.ofNullable(parser.apply(SavedText.read(file(suffix), MAX_BYTES)))
                    : Optional.empty();
        } catch (JacksonException e) {
            throw damaged(suffix, e.getOriginalMessage());
        } catch (IOException | HistoryFormatException e) {
            throw damaged(suffix, String.valueOf(e.getMessage()));
        }
    }

    private CourseException damaged(String suffix, String why) {
        return new CourseException("Cannot read %s (%s). Restore it, or delete it and run `site --record %s`."
                .formatted(file(suffix), why, lesson.id()));
    }

    private Path file(String suffix) {
        return lesson.source().resolveSibling(lesson.id().name() + suffix);
    }
}
