package quorumbook.repl.cli;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Cluster;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.Book;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.Clusters;
import quorumbook.repl.runtime.Program;

/** Lists the labs, or runs the cluster of one for tools outside the workbook. */
@Command(
        name = "lab",
        description = "List the labs; or start the servers of one and keep them until Enter or Ctrl-C.",
        mixinStandardHelpOptions = true)
final class LabCli implements Callable<Integer> {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "EXERCISE",
            completionCandidates = Exercises.Names.class,
            description = "Such as zookeeper/tree; tree alone will do.")
    private Optional<String> exercise = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Override
    public Integer call() throws Exception {
        PlainScreen screen = PlainScreen.ofStandardStreams();
        if (exercise.isEmpty()) {
            screen.show(list(Quorumbook.book(spec)));
            return 0;
        }
        Places folders = Places.ofThisUser();
        Book book = Quorumbook.book(spec);
        Lab lab = book.lab(Exercises.named(exercise.get(), book, spec)).orElseThrow();
        try (Program program = Program.begin(folders, runtime.choice())) {
            program.sweep(screen);
            Clusters.Live live = program.clusters().fresh(lab.cluster(), screen::busy);
            screen.idle();
            screen.show(addresses(live.cluster()));
            screen.stream(Screen.Stream.OUT, "Enter or Ctrl-C ends them.\n");
            System.in.read();
            return 0;
        }
    }

    private static Page list(Book book) {
        Page.Writing page = Page.writing();
        List<List<Span>> rows = Exercises.all(book).stream()
                .map(id -> book.lab(id).orElseThrow())
                .map(lab -> List.of(
                        Span.code(lab.id().toString()), Span.plain(lab.cluster().describe())))
                .toList();
        return page.table(List.of(), rows).done();
    }

    private static Page addresses(Cluster cluster) {
        Page.Writing page = Page.writing();
        page.line(Span.plain(cluster.spec().describe() + ", as " + cluster.runtime() + ":"));
        if (!cluster.connectString().isEmpty()) {
            page.line(Span.plain("  ZooKeeper  "), Span.code(cluster.connectString()));
        }
        if (!cluster.bootstrapServers().isEmpty()) {
            page.line(Span.plain("  Kafka      "), Span.code(cluster.bootstrapServers()));
        }
        return page.done();
    }
}
