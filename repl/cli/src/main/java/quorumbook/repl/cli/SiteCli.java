package quorumbook.repl.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.site.Site;
import quorumbook.repl.site.SiteFolder;
import quorumbook.repl.site.SiteRenderer;
import quorumbook.repl.site.data.ExampleRecorder;
import quorumbook.repl.site.data.LessonData;

/** The command {@code site}: writes the course as a static site, or records the output that the site shows. */
@Command(
        name = "site",
        description = "Write the course as a static web site, in all its languages.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Writing starts no server, and replaces only the files of an earlier site.",
            "",
            "Exit codes: 0 done, 2 a lesson could not be recorded, 3 wrong usage or a",
            "damaged file, 4 Quorumbook failed, 130 stopped by Ctrl-C."
        })
final class SiteCli implements Callable<Integer> {
    private static final int NOT_RECORDED = 2;
    private static final int STOPPED = 130;

    @Parameters(arity = "0..1", paramLabel = "DIR", description = "The folder of the site.")
    private Optional<Path> folder = Optional.empty();

    @Option(
            names = "--repository",
            paramLabel = "URL",
            description = "The address from which the front page tells visitors to clone Quorumbook.")
    private Optional<String> repository = Optional.empty();

    @Option(
            names = "--record",
            arity = "0..*",
            paramLabel = "LESSON",
            description = "Write no site. Run the examples of these lessons or tracks on real servers, and store their"
                    + " output beside the lessons. Default: the lessons whose output is missing or out of date.")
    private List<String> namesToRecord = List.of();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Override
    public Integer call() throws IOException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--record") == folder.isPresent()) {
            throw Usage.wrong(spec, "Give either the folder of the site, or --record.");
        }
        if (repository.filter(url -> !url.matches("https?://[\\w.:/~%-]+")).isPresent()) {
            throw Usage.wrong(spec, "--repository takes an address such as https://example.org/team/quorumbook.");
        }
        Places places = Places.ofThisUser();
        CourseContent content = CourseContent.of(places, Quorumbook.course(spec));
        return folder.isPresent()
                ? write(folder.get(), content, places)
                : record(selectedLessons(content), content, places);
    }

    private int write(Path root, CourseContent content, Places places) throws IOException {
        Map<String, String> files = SiteRenderer.render(Site.of(content, places, repository), places.home());
        try {
            new SiteFolder(root).write(files);
        } catch (FileAlreadyExistsException e) {
            throw Usage.wrong(
                    spec, "%s exists, and is not part of an earlier site. Name another folder.".formatted(e.getFile()));
        } catch (IOException e) {
            throw Usage.wrong(spec, "Cannot write to %s (%s). Name another folder.".formatted(root, e));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("The site is at "
                + root.resolve("index.html").toAbsolutePath().normalize().toUri());
        List<LessonId> lessonsWithoutOutput =
                needingRecording(content).stream().map(Lesson::id).toList();
        if (!lessonsWithoutOutput.isEmpty()) {
            out.println("These lessons have examples without output: " + lessonsWithoutOutput
                    + ". `site --record` records it.");
        }
        return 0;
    }

    /** Returns the lessons. Leaves out the built-in lessons that a custom course lists, because a course must not change their files. */
    private static List<Lesson> ownLessons(CourseContent content) {
        return content.syllabus().lessons().stream()
                .map(content::lesson)
                .filter(lesson -> content.customFolder()
                        .map(course -> lesson.source().startsWith(course.root()))
                        .orElse(true))
                .toList();
    }

    private static List<Lesson> needingRecording(CourseContent content) {
        return ownLessons(content).stream()
                .filter(lesson -> new LessonData(lesson).needsRecording())
                .toList();
    }

    private List<Lesson> selectedLessons(CourseContent content) {
        if (namesToRecord.isEmpty()) {
            return needingRecording(content);
        }
        return namesToRecord.stream()
                .flatMap(name -> lessonsNamed(name, content).stream())
                .distinct()
                .toList();
    }

    private List<Lesson> lessonsNamed(String name, CourseContent content) {
        boolean isTrack = content.syllabus().tracks().stream()
                .anyMatch(track -> track.name().equals(name));
        List<Lesson> lessons = ownLessons(content).stream()
                .filter(lesson -> isTrack
                        ? lesson.id().track().equals(name)
                        : content.syllabus().find(name).equals(Optional.of(lesson.id())))
                .toList();
        if (lessons.isEmpty()) {
            throw Usage.wrong(
                    spec,
                    "This course has no lesson or track '%s' of its own. Name a lesson as TRACK/NAME.".formatted(name));
        }
        return lessons;
    }

    private int record(List<Lesson> lessons, CourseContent content, Places places) {
        PrintWriter out = spec.commandLine().getOut();
        if (lessons.isEmpty()) {
            out.println("All examples have their output.");
            return 0;
        }
        Thread recording = Thread.currentThread();
        try (AppContext app = AppContext.begin(places, runtime.choice());
                ExampleRecorder recorder = new ExampleRecorder(app, content);
                OnSignal ignored = new OnSignal(() -> {
                    recorder.stop();
                    recording.interrupt();
                })) {
            app.removeLeftovers(PlainScreen.ofStandardStreams());
            app.pullImages(
                    lessons.stream().flatMap(lesson -> content.labWithServers(lesson.id()).stream()),
                    PlainScreen.ofStandardStreams());
            return recordEach(byCluster(lessons, content), recorder, out);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return STOPPED;
        }
    }

    private static int recordEach(List<Lesson> lessons, ExampleRecorder recorder, PrintWriter out)
            throws InterruptedException {
        int exitCode = 0;
        for (Lesson lesson : lessons) {
            try {
                List<String> failed = recorder.record(lesson);
                out.println(lesson.id() + ": recorded");
                failed.forEach(input -> out.println("  reported an error: " + input));
            } catch (ClusterException | IOException e) {
                out.println("%s: not recorded. %s".formatted(lesson.id(), e.getMessage()));
                exitCode = NOT_RECORDED;
            }
        }
        return exitCode;
    }

    /** Sorts lessons with equal clusters next to each other, so that they can reuse the servers. */
    private static List<Lesson> byCluster(List<Lesson> lessons, CourseContent content) {
        List<?> clusters = lessons.stream()
                .map(lesson -> content.labWithServers(lesson.id()).map(lab -> lab.cluster()))
                .toList();
        return lessons.stream()
                .sorted(Comparator.comparingInt(lesson -> clusters.indexOf(clusters.get(lessons.indexOf(lesson)))))
                .toList();
    }
}
