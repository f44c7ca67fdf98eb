package quorumbook.repl.cli;

import java.time.Clock;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.machine.HostName;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.worker.QueueWorker;
import quorumbook.repl.grading.queue.worker.WorkerListener;
import quorumbook.repl.grading.queue.worker.WorkerSetup;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.AppContext;

/** The command {@code worker}: judges the jobs of {@code grade --queue} until the process is stopped. */
@Command(
        name = "worker",
        description = "Judge submissions for 'grade --queue' on another machine.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Runs until Ctrl-C, and waits while there is no work or no broker. It may be",
            "ended at any time: its jobs go to other workers. It takes only the jobs of a",
            "run with the same version of Quorumbook and the same course.",
            "",
            "Exit codes: 3 wrong usage, 4 the queue refuses it or this machine cannot judge,",
            "130 stopped by Ctrl-C."
        })
final class WorkerCli implements Callable<Integer> {
    @Option(
            names = "--queue",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The Kafka cluster that grade uses, or the address that it printed.")
    private String queue = "";

    @Mixin
    private final CommandConfigOption config = new CommandConfigOption();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "How many submissions to judge at once. Default: one for each processor, as far as memory allows.")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private final SandboxOption sandbox = new SandboxOption();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InterruptedException {
        if (jobs.filter(number -> number < 1).isPresent()) {
            throw Usage.wrong(spec, "--jobs takes a number from 1 on.");
        }
        // A worker may wait for its broker for days, and the clients would log every attempt to connect.
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.clients.NetworkClient", "error");
        String sandboxName = sandbox.sandboxName();
        Screen screen = PlainScreen.ofStandardStreams();
        QueueConnection connection = config.connection(queue, screen);
        CourseContent content = Quorumbook.loadCourse(spec);
        try (AppContext app = AppContext.begin(Places.ofThisUser(), runtime.choice())) {
            app.removeLeftovers(screen);
            sandbox.require(app, screen);
            app.chosenRuntime().backend().pull(EnumSet.allOf(Software.class), screen::busy);
            Jobs slots = Jobs.requested(jobs.orElseGet(Jobs::forThisMachine), Integer.MAX_VALUE);
            WorkerSetup setup = new WorkerSetup(
                    HostName.get() + "-" + ProcessHandle.current().pid(),
                    slots.count(),
                    GraderVersion.of(Version.ofQuorumbook(), content),
                    content,
                    new Results(content, Engines.of(app, sandboxName, content), Clock.systemUTC()),
                    limit -> sandbox.runner(app, content, Limits.defaults().withTotalTime(limit), slots));
            screen.show(Page.of(Span.plain("Worker %s judges %d at a time, with servers as %s."
                    .formatted(
                            setup.name(),
                            setup.slots(),
                            app.chosenRuntime().backend().name()))));
            QueueWorker worker = new QueueWorker(connection, setup, new Log(app, screen));
            try (OnSignal signal = new OnSignal(worker::stop)) {
                worker.run();
            }
            return GradeCli.STOPPED;
        }
    }

    /** Prints one line for each event instead of a status line, since a worker runs unattended. */
    private record Log(AppContext app, Screen screen) implements WorkerListener {
        @Override
        public void joined(long unfinished) {
            info("Joined a run with " + unfinished + (unfinished == 1 ? " job" : " jobs") + " left.");
            if (unfinished >= GradeJudging.MIN_TASKS_FOR_ARCHIVES) {
                app.chosenRuntime().backend().warmUp(app.run());
            }
        }

        /** The verdict is left out, because learners may see this screen. */
        @Override
        public void judged(Job job, AttemptResult result) {
            info(String.format(
                    Locale.ROOT,
                    "Judged %s in %.1f s.",
                    job.label(),
                    result.took().toMillis() / 1000.0));
        }

        @Override
        public void info(String sentence) {
            screen.show(Page.of(Span.plain(sentence)));
        }

        @Override
        public void warn(String sentence) {
            screen.show(Page.of(Span.warning(sentence)));
        }
    }
}
