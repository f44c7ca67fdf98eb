package quorumbook.repl.cli;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import quorumbook.repl.cli.bench.BenchmarkSuite;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.Screen;
import quorumbook.repl.runtime.AppContext;

/** The command {@code bench}: measures the workbook's speed, and compares it with the speed of the usual tools for the same work. */
@Command(
        name = "bench",
        description = "Measure Quorumbook's speed, and compare it with the usual tools.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Prints each row as soon as it is measured. All figures take half an hour or",
            "more. Exits with 0 whatever the figures are."
        })
final class BenchCli implements Callable<Integer> {
    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Only these figures: prompt, answer, snippet, ensemble, kafka, memory, containers, check, parts, "
                            + "watch, grade, mixed, reset, next, spare, wait, web, classroom, queue.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "5",
            description = "How often to repeat each measurement (default: 5).")
    private int runs = 5;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Override
    public Integer call() throws Exception {
        if (runs < 1) {
            throw Usage.wrong(spec, "--runs takes a number from 1 on.");
        }
        Places folders = Places.ofThisUser();
        Screen screen = PlainScreen.ofStandardStreams();
        try (AppContext app = AppContext.begin(folders, runtime.choice())) {
            app.removeLeftovers(screen);
            BenchmarkSuite suite = BenchmarkSuite.of(app, CourseContent.in(folders.home()), runtime.choice());
            suite.unknownFigureMessage(only).ifPresent(sentence -> {
                throw Usage.wrong(spec, sentence);
            });
            try {
                suite.run(new LinkedHashSet<>(only), runs, screen::busy, screen::show);
            } finally {
                screen.idle();
            }
            return 0;
        }
    }
}
