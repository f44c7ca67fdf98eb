package quorumbook.repl.attempt;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.fault.Demands;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.text.Texts;
import quorumbook.repl.course.PracticeCluster;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.Output;
import quorumbook.repl.engine.launch.ProcessLauncher;
import quorumbook.repl.engine.program.DeclaredProgram;
import quorumbook.repl.engine.program.ProgramDraft;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.shell.Completeness;
import quorumbook.repl.engine.shell.ProgramCompiler;
import quorumbook.repl.engine.shell.Variable;
import quorumbook.repl.engine.snippet.LearnerJava;
import quorumbook.repl.engine.snippet.OpenedFiles;
import quorumbook.repl.engine.tools.Pipes;
import quorumbook.repl.engine.tools.ToolFiles;
import quorumbook.repl.engine.tools.kafka.KafkaTools;
import quorumbook.repl.engine.tools.zookeeper.ZkTool;
import quorumbook.repl.engine.worker.LearnerPrograms;
import quorumbook.repl.engine.worker.WorkerJvmPool;
import quorumbook.repl.input.MainMethod;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.runtime.ClassPaths;
import quorumbook.repl.runtime.LearnerArchive;
import quorumbook.repl.runtime.Program;
import quorumbook.repl.runtime.Sandbox;
import quorumbook.repl.runtime.Station;
import quorumbook.repl.runtime.ToolsArchive;

/** The three interpreters, connected to the cluster of the attempt: Java, ZooKeeper's shell, Kafka's tools. */
public final class Interpreters implements AutoCloseable {
    private static final AtomicInteger COPY_FOLDERS = new AtomicInteger();

    private final Screen screen;
    private final ScreenOutput output;
    private final Supplier<LearnerJava> opening;
    private final WorkerJvmPool pool;
    private final LearnerPrograms programs;
    private final CommandLineTools tools;
    private final Supplier<Optional<String>> unstarted;
    private final Optional<Sandbox> sandbox;
    private final List<ProcessLauncher> outsideSandbox;
    private final ProgramCompiler.Factory compilers =
            new ProgramCompiler.Factory(() -> LearnerArchive.settings().spec().joinedClassPath());
    private volatile Optional<LearnerJava> java = Optional.empty();
    private Optional<Attempt> connected = Optional.empty();
    private volatile boolean javaIsRunning;

    /** @param unstarted why one of the JVMs did not start, if one did not */
    private Interpreters(
            ScreenOutput output,
            WorkerJvmPool pool,
            Supplier<LearnerJava> opening,
            Supplier<Optional<String>> unstarted,
            CommandLineTools tools,
            Optional<Sandbox> sandbox,
            List<ProcessLauncher> outsideSandbox) {
        this.outsideSandbox = outsideSandbox;
        this.sandbox = sandbox;
        this.screen = output.screen();
        this.output = output;
        this.pool = pool;
        this.opening = opening;
        this.unstarted = unstarted;
        this.programs = new LearnerPrograms(pool, this::openJava);
        this.tools = tools;
    }

    /** Each interpreter starts when it is first used. */
    public static Interpreters of(Program program, Screen screen) {
        return of(program, program.mainStation(), screen);
    }

    /** The same, with the JVMs of that station. */
    public static Interpreters of(Program program, Station station, Screen screen) {

        ScreenOutput output = new ScreenOutput(screen);
        ProcessLauncher ground = new ProcessLauncher();
        Pipes pipes = new Pipes(output, new ToolFiles.OfThisMachine());
        KafkaTools kafka = KafkaTools.open(
                () -> ClassPaths.kafkaTools(program.places().home()),
                ToolsArchive.ofThisStart(),
                station.warmTools(),
                pipes);
        Path copies = program.run().folder().resolve("copies-" + COPY_FOLDERS.incrementAndGet());
        return new Interpreters(
                output,
                station.warmPool(),
                () -> LearnerJava.open(LearnerArchive.settings().on(ground), output),
                ground::trouble,
                new CommandLineTools(ZkTool.open(pipes), kafka, pipes, Optional.of(copies), output),
                Optional.empty(),
                List.of(ground, station.workers()));
    }

    /**
     * As above, for a stranger's submission: what it defines is compiled in one JVM and run in cells, and so are Kafka's
     * tools; its {@code zk} commands speak to the exercise's servers alone; commands that read or write files of this
     * machine are refused. Starts nothing yet.
     *
     * @throws quorumbook.labs.cluster.ClusterException if there are no cells here
     */
    public static Interpreters sandboxed(Program program, Screen screen) {
        Sandbox sandbox = program.sandbox();
        ScreenOutput onScreen = new ScreenOutput(screen);
        Output output = sandbox.capped(onScreen);
        Pipes pipes = new Pipes(output, new ToolFiles.InMemory());
        KafkaTools kafka =
                KafkaTools.open(() -> ClassPaths.kafkaTools(program.places().home()), sandbox.ground(), pipes);
        return new Interpreters(
                onScreen,
                WorkerJvmPool.of(sandbox.settings()),
                () -> LearnerJava.open(sandbox.settings(), output, program.compilers()),
                sandbox.ground()::trouble,
                new CommandLineTools(ZkTool.open(pipes).confined(), kafka, pipes, Optional.empty(), output),
                Optional.of(sandbox),
                List.of());
    }

    /** Why the learner's programs cannot be run here as the lab needs. A sandbox can be paused on every system. */
    public Optional<String> refusal(Lab lab) {
        return sandbox.isPresent()
                ? Optional.empty()
                : Demands.refusalWithoutSandbox(lab.demands(), System.getProperty("os.name"));
    }

    /** That a JVM did not start, a sentence: so the submission cannot be judged by what came of it. */
    Optional<String> trouble() {
        return unstarted.get().map(words -> Texts.of("A JVM for the submission {0}", words));
    }

    /** What this submission has run into so far, such as {@code limit: memory}, each with what happened. */
    public List<String> limits() {
        return sandbox.map(Sandbox::limits).orElse(List.of());
    }

    /** Adds to {@link #limits} the restrictions of the sandbox that may be why this submission did not pass. */
    public void explainFailure(String submission, Lab lab) {
        sandbox.ifPresent(each -> each.explainFailure(submission, lab, java));
    }

    /** The limits that a sandbox would have enforced since the last call. In a sandbox there are none. */
    Set<ResourceLimit> takeUnenforcedLimits() {
        Set<ResourceLimit> limits = EnumSet.noneOf(ResourceLimit.class);
        outsideSandbox.forEach(ground -> limits.addAll(ground.takeLimits()));
        return limits;
    }

    /** Whether a stranger sent so much that the servers are not as good as new, however clean they look. */
    public boolean haveFilledServers() {
        return sandbox.filter(each -> each.ground().hasFilledServers()).isPresent();
    }

    /** Add a file before it is run, so that a failed check can name its lines. */
    public OpenedFiles files() {
        return programs.files();
    }

    /** Finds the errors in a program for that lab. It compiles in this JVM, so it is not for a stranger's submission. */
    public ProgramCompiler compiler(Lab lab) {
        return compilers.of(
                Connections.ofShape(lab.cluster()), RequiredMethods.of(lab), RequiredMethods.ofAllChecks(lab));
    }

    /**
     * See {@link quorumbook.repl.engine.shell.Shell#declareProgram}.
     *
     * @param text the program with its helpers, as in a submission
     */
    public DeclaredProgram declareProgram(Lab lab, String fileName, String text) {
        ProgramDraft draft =
                new ProgramDraft(fileName, text, RequiredMethods.ofAllChecks(lab), Connections.ofShape(lab.cluster()));
        return runningJava(() -> openJava().declareProgram(draft));
    }

    /** Whether the Java interpreter has been opened. */
    public boolean haveJava() {
        return java.isPresent();
    }

    /** How long the learner's JVM was waited for so far. */
    public Duration waitedForJava() {
        return java.map(LearnerJava::waited).orElse(Duration.ZERO);
    }

    /** The processor time that the learner's JVMs which run now have used so far, as far as this machine tells. */
    public Duration cpu() {
        return programs.cpuOfCopies().plus(java.map(LearnerJava::cpu).orElse(Duration.ZERO));
    }

    /** Keeps JVMs ready for that many workers. At the prompt, as many again are ready for the run that confirms a failure. */
    void expect(int workers) {
        int jvms = screen.isAttended() ? 2 * workers : workers;
        DaemonThreads.start("quorumbook-forking", () -> pool.expect(jvms));
    }

    /** Whether that has been done for so many. */
    public boolean hasForked(int copies) {
        return pool.has(copies);
    }

    /** Connects all three to the attempt's cluster, each when it is first used; lends it what runs programs. */
    synchronized void connect(Attempt attempt) {
        if (connected.filter(attempt::equals).isPresent()) {
            return;
        }
        // Before any JVM runs: what it has is settled when it starts.
        sandbox.ifPresent(each -> each.connect(attempt));
        // An earlier attempt's are not this one's.
        takeUnenforcedLimits();
        connected = Optional.of(attempt);
        output.hideConnectionEvents(attempt.lab().id().equals(PracticeCluster.WELCOME));
        attempt.runner()
                .setPrograms(programs.of(
                        attempt.given().values(),
                        Reach.brokers(attempt.cluster()),
                        attempt.bench().clock()));
        java.ifPresent(open -> open.connect(connected.map(Reach::of).orElse(Connections.none())));
        tools.connect(attempt);
    }

    private synchronized LearnerJava openJava() {
        if (java.isEmpty()) {
            java = Optional.of(opening.get());
            java.get().connect(connected.map(Reach::of).orElse(Connections.none()));
        }
        return java.get();
    }

    /** Starts what the first snippet would have to wait for; for a thread that has time. */
    public void warmUp() {
        openJava().warmUp();
    }

    /** Lets go of the cluster: sessions end, definitions are forgotten. */
    synchronized void disconnect() {
        if (connected.isPresent()) {
            connected = Optional.empty();
            programs.endAll();
            tools.disconnect();
            java.ifPresent(LearnerJava::endAttempt);
        }
    }

    public boolean isUnfinished(String source) {
        return openJava().completeness(source) == Completeness.INCOMPLETE;
    }

    /** Runs Java and shows its results. */
    public Evaluation java(String source) {
        Evaluation evaluation = define(source);
        show(evaluation);
        boolean isMain = MainMethod.Call.of(source).isPresent();
        if (isMain && screen.isAttended() && javaWithThreads().isPresent()) {
            screen.show(
                    Page.of(Span.faint("main has ended, but threads of your Java still run. /jobs stop ends them.")));
        } else if (isMain && evaluation.succeeded() && openJava().hasLeftSessionOpen()) {
            screen.show(
                    Page.of(
                            Span.faint(
                                    "main has ended, but its ZooKeeper client is still open, so its ephemeral znodes stay. /java restart ends the client.")));
        }
        return evaluation;
    }

    public void show(Evaluation evaluation) {
        Page.Writing page = Page.writing();
        evaluation.results().forEach(result -> show(page, result));
        evaluation.results().stream()
                .filter(Result.Thrown.class::isInstance)
                .forEach(thrown -> output.keepError("\n" + String.join("\n", thrown.shown())));
        sandbox.ifPresent(each -> each.judge(evaluation));
        screen.show(page.done());
    }

    /** Runs Java without showing its results. */
    public Evaluation define(String source) {
        return runningJava(() -> openJava().evaluate(source));
    }

    private <T> T runningJava(Supplier<T> work) {
        javaIsRunning = true;
        try {
            return work.get();
        } finally {
            javaIsRunning = false;
        }
    }

    /** As jshell shows it; a sentence of ours is wrapped, a program's lines are not. */
    private void show(Page.Writing page, Result result) {
        if (result instanceof Result.Rejected rejected) {
            page.page(CompileErrors.ofSnippet(rejected, files()));
        } else if (result instanceof Result.Ended) {
            result.shown().forEach(sentence -> page.indented(3, Span.bad(sentence)));
        } else if (result instanceof Result.Note) {
            result.shown().forEach(sentence -> page.indented(3, Span.warning(sentence)));
        } else if (!result.shown().isEmpty()) {
            page.verbatim(result.succeeded() ? Tone.PLAIN : Tone.BAD, Texts.join("\n", result.shown()));
        }
    }

    /** What an earlier input or a job has printed is not this input's error, and the jobs get room to print again. */
    public void beginInput() {
        output.takeErrors();
        output.countInput();
    }

    /** The exceptions and error messages that Java and the tools have shown since the last call. */
    public String takeErrors() {
        return output.takeErrors();
    }

    /** The last one that a Kafka tool printed; empty if none has. */
    public List<String> lastStackTrace() {
        return output.lastStackTrace();
    }

    public CommandLineTools tools() {
        return tools;
    }

    /** Stops what is running; tells whether there was anything that stops in its own way. */
    public boolean interrupt() {
        return javaIsRunning ? java.map(LearnerJava::interrupt).orElse(false) : tools.interrupt();
    }

    /** Interrupts the thread that runs an input, but not while it is inside the compiler. */
    public void interrupt(Thread thread) {
        java.ifPresentOrElse(open -> open.interrupt(thread), thread::interrupt);
    }

    /** The ids of the ZooKeeper sessions that the learner has open. */
    public List<OptionalLong> sessions() {
        return List.of(
                tools.zooKeeperSession(),
                java.map(LearnerJava::zooKeeperSession).orElse(OptionalLong.empty()));
    }

    public List<Variable> variables() {
        return runningJava(() -> java.map(LearnerJava::variables).orElse(List.of()));
    }

    /** See {@link LearnerJava#initializedVariables}. */
    public List<String> initializedVariables() {
        return java.map(LearnerJava::initializedVariables).orElse(List.of());
    }

    /** See {@link LearnerJava#copyOf}. */
    public Optional<String> copyOf(String variable) {
        return java.flatMap(open -> open.copyOf(variable));
    }

    /** Empty unless threads of the learner's Java still run. */
    public Optional<LearnerJava> javaWithThreads() {
        return java.filter(LearnerJava::hasThreads);
    }

    public List<String> snippets() {
        return java.map(LearnerJava::snippets).orElse(List.of());
    }

    /** The Java that holds from one attempt to the next. */
    public List<String> definitions() {
        return java.map(LearnerJava::definitions).orElse(List.of());
    }

    /** Those of them that this Java uses, or that a trial of this attempt has called. */
    public List<String> definitionsUsedBy(String source) {
        return java.map(open -> open.definitionsUsedBy(source)).orElse(List.of());
    }

    /** Removes the learner's variables, methods and types of that name. Tells whether there were any. */
    public boolean drop(String name) {
        return java.map(open -> open.drop(name)).orElse(false);
    }

    /** See {@link LearnerJava#stopEndsProgram}. */
    public void stopEndsProgram(boolean ends) {
        openJava().stopEndsProgram(ends);
    }

    public void prefer(List<String> definitions) {
        java.ifPresent(open -> open.prefer(definitions));
    }

    public void restartJava() {
        java.ifPresent(LearnerJava::restart);
    }

    /** What can be typed next in each. */
    public Vocabulary vocabulary() {
        return tools.vocabulary(this::openJava);
    }

    @Override
    public void close() {
        compilers.close();
        programs.close();
        tools.close();
        java.ifPresent(LearnerJava::close);
        if (sandbox.isPresent()) {
            // Its JVMs hold this stranger's limits; those of a user are handed on.
            pool.close();
            sandbox.get().ground().close();
        }
    }
}
