package quorumbook.repl.site;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.Given;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.proof.MachineNames;
import quorumbook.repl.site.data.ExampleOutputs;
import quorumbook.repl.site.data.ExampleRecorder;
import quorumbook.repl.site.data.LessonData;

/**
 * The data about the course that all pages of the site share.
 *
 * @param repository the address from which a visitor can clone Quorumbook
 * @param outputs by lesson, in syllabus order: the values for the lesson's placeholders, and the stored outputs of its unchanged examples
 */
public record Site(
        CourseContent content,
        Optional<String> repository,
        List<String> languages,
        Map<LessonId, ExampleOutputs> outputs) {
    public static Site of(CourseContent content, Places places, Optional<String> repository) {
        MachineNames names = MachineNames.ofThisMachine(places);
        Map<LessonId, ExampleOutputs> outputs = new LinkedHashMap<>();
        for (LessonId id : content.syllabus().lessons()) {
            Lesson lesson = content.lesson(id);
            ExampleOutputs stored = new LessonData(lesson).outputs();
            Map<String, String> values = new HashMap<>();
            content.lab(id)
                    .ifPresent(lab -> lab.given(ExampleRecorder.SEED)
                            .values()
                            .forEach((name, value) -> values.put(name, names.removeFrom(value))));
            values.putAll(stored.values());
            outputs.put(id, new ExampleOutputs(ExampleOutputs.VERSION, values, stored.validFor(lesson)));
        }
        return new Site(content, repository, content.languages().tags(), outputs);
    }

    /** The lessons in English, with their placeholders not filled in. */
    List<Lesson> lessons() {
        return outputs.keySet().stream().map(content::lesson).toList();
    }

    ExampleOutputs outputsOf(LessonId id) {
        return Optional.ofNullable(outputs.get(id)).orElseThrow();
    }

    Given given(LessonId id) {
        return new Given(ExampleRecorder.SEED, outputsOf(id).values());
    }

    public Syllabus syllabus() {
        return content.syllabus();
    }

    public Syllabus.Entry entry(LessonId id) {
        return syllabus().tracks().stream()
                .flatMap(track -> track.chapters().stream())
                .flatMap(chapter -> chapter.entries().stream())
                .filter(entry -> entry.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** In the current language. */
    public String title(LessonId id) {
        return Translator.current().lookUp(content.lesson(id).title());
    }

    public String name() {
        return content.customFolder().map(CourseFolder::name).orElse("Quorumbook");
    }

    public long exercises() {
        return outputs.keySet().stream()
                .filter(id -> content.lab(id).isPresent())
                .count();
    }

    /** The command that opens the workbook with this course, in the current language. */
    public String startCommand() {
        String course = name().matches("[\\w.-]+") ? name() : "\"" + name() + "\"";
        return "./quorumbook"
                + (content.customFolder().isPresent() ? " --course " + course : "")
                + (Translator.current().isEnglish()
                        ? ""
                        : " --lang " + Translator.current().language());
    }
}
