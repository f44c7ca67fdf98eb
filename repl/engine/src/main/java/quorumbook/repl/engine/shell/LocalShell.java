package quorumbook.repl.engine.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Status;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.repl.engine.Predefined;
import quorumbook.repl.engine.advice.Advice;
import quorumbook.repl.engine.declaration.DeclarationLog;
import quorumbook.repl.engine.declaration.Definition;
import quorumbook.repl.engine.javadoc.JavadocEntry;
import quorumbook.repl.engine.javadoc.JavadocLookup;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.source.LibraryFiles;
import quorumbook.repl.engine.source.SnippetLine;
import quorumbook.repl.engine.source.SourceClasses;
import quorumbook.repl.input.JavaSources;

/** The shell that runs JShell in this JVM. */
final class LocalShell implements Shell {
    private final LibraryFiles libraries;
    private final JShell shell;
    private final AgentExecutionControl control;
    private final UnresolvedReferences unresolved;
    private final ResultMapper results;
    private final WaitingDeclarations waiting;
    private final SourceClasses sourceClasses;
    private final DeclarationLog log = new DeclarationLog();
    private final LearnerCode learnerCode;
    private final Advice advice;
    private final SealedTypes sealedTypes;
    private final Overloads overloads;
    private final List<String> notes = new ArrayList<>();
    private boolean preloading;
    private boolean needsRetry;
    private int preloaded;
    private int typed;
    private final Initializers initializers = new Initializers();

    private LocalShell(AgentExecutionControl control, LibraryFiles libraries, List<String> compilerOptions) {
        this.control = control;
        this.libraries = libraries;
        this.shell = JShell.builder()
                .executionEngine(new Provider(control), Map.of())
                .idGenerator((snippet, number) -> nextId())
                .tempVariableNameGenerator(() -> preloading ? "$s" + (preloaded + 1) : "$" + (typed + 1))
                .compilerOptions(compilerOptions.toArray(String[]::new))
                .fileManager(unused -> libraries)
                .build();
        this.unresolved = new UnresolvedReferences(shell);
        this.results = new ResultMapper(shell, unresolved);
        this.overloads = new Overloads(shell);
        this.waiting = new WaitingDeclarations(shell, overloads);
        this.sourceClasses = new SourceClasses(
                shell,
                libraries,
                compilerOptions,
                new SourceClasses.Callbacks(
                        control::loadSources, this::preload, each -> evaluate(each, each, 0), notes::add));
        this.learnerCode = new LearnerCode(shell, waiting, sourceClasses, log);
        this.advice = new Advice(learnerCode::texts);
        this.sealedTypes = new SealedTypes(() -> learnerCode.snippets().map(Snippet::source));
    }

    /** @param classPath what the compiler finds, as one string */
    static LocalShell open(AgentLink link, String classPath, List<String> compilerOptions) {
        LibraryFiles libraries = LibraryFiles.take(new LibraryFiles.Key(classPath, compilerOptions));
        return new LocalShell(AgentExecutionControl.of(link), libraries, compilerOptions);
    }

    private String nextId() {
        return preloading ? Predefined.SNIPPET_ID_PREFIX + ++preloaded : Integer.toString(++typed);
    }

    static boolean isPreloaded(Snippet snippet) {
        return snippet.id().startsWith(Predefined.SNIPPET_ID_PREFIX);
    }

    @Override
    public Piece analyze(String source) {
        CompletionInfo info = shell.sourceCodeAnalysis().analyzeCompletion(source);
        Completeness completeness = switch (info.completeness()) {
            case EMPTY -> Completeness.EMPTY;
            case DEFINITELY_INCOMPLETE, CONSIDERED_INCOMPLETE -> Completeness.INCOMPLETE;
            case UNKNOWN -> Completeness.UNKNOWN;
            default -> Completeness.COMPLETE;
        };
        return new Piece(
                completeness,
                Optional.ofNullable(info.source()),
                Optional.ofNullable(info.remaining()).orElse(""));
    }

    @Override
    public Optional<Result> preload(String source) {
        preloading = true;
        try {
            return evaluateSnippet(overloads.rewritten(source), source, 0).filter(result -> !result.succeeded());
        } finally {
            preloading = false;
        }
    }

    @Override
    public Optional<Result> preloadEachTime(String source) {
        control.keepInvocations(true);
        try {
            return preload(source);
        } finally {
            control.keepInvocations(false);
        }
    }

    @Override
    public boolean hasPreloaded(String name) {
        return preloadedVariable(name).isPresent();
    }

    @Override
    public void drop(String name) {
        preloadedVariable(name).ifPresent(shell::drop);
    }

    @Override
    public boolean dropOwn(String name) {
        boolean dropped = learnerCode.drop(name);
        notes.clear();
        return dropped;
    }

    private Optional<VarSnippet> preloadedVariable(String name) {
        return shell.variables()
                .filter(each -> isPreloaded(each) && each.name().equals(name))
                .findFirst();
    }

    @Override
    public Optional<Result> evaluate(String snippetSource, String whole, int offset) {
        Optional<JavaSources> sources = JavaSources.of(snippetSource);
        Optional<Result> result = sources.isPresent()
                ? sourceClasses.define(snippetSource.strip(), sources.get())
                : log.refuseMain(snippetSource, learnerCode::texts)
                        .or(() -> sealedTypes.refuseUnlisted(snippetSource, whole, offset))
                        .or(() -> evaluateAsJavacWould(snippetSource, whole, offset));
        result.ifPresent(each -> log.add(LearnerCode.written(each.source()), each));
        return result;
    }

    private String edited(String snippet) {
        return SnippetEdits.withoutModifiersAfterAnnotations(
                SynchronizedMethods.rewritten(overloads.rewritten(sealedTypes.rewritten(snippet))));
    }

    private Optional<Result> evaluateAsJavacWould(String snippet, String whole, int offset) {
        sealedTypes.parentsToOpen(snippet).forEach(parent -> evaluateSnippet(parent, parent, 0));
        overloads.link(snippet, waiting.snippets()).forEach(this::declareLinked);
        Optional<Result> result = evaluateSnippet(edited(snippet), whole, offset);
        if (!(result.orElse(null) instanceof Result.Rejected rejected)) {
            return result;
        }
        List<String> imports = rejected.problems().stream()
                .flatMap(problem -> Advice.importFor(problem, learnerCode.texts()).stream())
                .distinct()
                .toList();
        imports.forEach(this::preload);
        Optional<String> again = imports.isEmpty()
                ? sealedTypes.withDefaultCases(snippet, rejected.problems(), offset)
                : Optional.of(snippet);
        return again.isEmpty() ? result : evaluateSnippet(edited(again.get()), whole, offset);
    }

    private void declareLinked(Snippet overload) {
        String written = SnippetEdits.written(overload.source());
        if (isPreloaded(overload)) {
            preload(written);
        } else {
            evaluateAsJavacWould(written, written, 0);
        }
    }

    private Optional<Result> evaluateSnippet(String snippetSource, String whole, int offset) {
        List<byte[]> invoked = new ArrayList<>();
        control.observeInvocations(invoked::add);
        List<SnippetEvent> events = overloads.eval(snippetSource);
        initializers.keep(events, invoked);
        // The other events tell of snippets that changed because of this one.
        Optional<SnippetEvent> own =
                events.stream().filter(event -> event.causeSnippet() == null).findFirst();
        Optional<Result> waits =
                own.flatMap(event -> waiting.update(event.snippet())).map(results::waiting);
        needsRetry |= waiting.mayBeHelpedBy(events);
        Optional<Result> result = waits.or(() -> own.map(event -> results.of(event, events, whole, offset)));
        if (result.orElse(null) instanceof Result.Rejected rejected) {
            boolean mayWorkNow = waiting.suspendOverloadsThatCaused(rejected);
            ResultMapper.overwritten(events).forEach(this::declareAgain);
            if (mayWorkNow) {
                return evaluateSnippet(snippetSource, whole, offset);
            }
        } else if (own.isPresent() && own.get().snippet() instanceof TypeDeclSnippet type) {
            sourceClasses.remove(type.name());
        }
        return result.map(advice::explain).map(learnerCode::withUnusableDeclarationNamed);
    }

    @Override
    public List<Result> retryWaiting() {
        List<Result> errors = new ArrayList<>();
        if (needsRetry) {
            retry(errors);
            retryCallersOfOverloads(errors);
            needsRetry = false;
        }
        notes.stream().distinct().map(Result.Note::new).forEach(errors::add);
        notes.clear();
        return errors;
    }

    private void retry(List<Result> errors) {
        // An overload can also become incomplete through a change to what it uses.
        overloads.ofLearner().forEach(waiting::update);
        retryUntilNoneIsAccepted(errors);
        List<WaitingDeclarations.Waiting> cycle = waiting.cycle();
        if (!cycle.isEmpty()) {
            List<String> blocked = waiting.blockedTypes().stream()
                    .map(each -> each.snippet().source())
                    .toList();
            cycle.forEach(each -> shell.eval(Placeholder.of(each.snippet().source())));
            blocked.forEach(each -> shell.eval(Placeholder.withoutBodies(each)));
            retryUntilNoneIsAccepted(errors);
            blocked.forEach(each -> retryOne(each, errors));
        }
        learnerCode
                .snippets()
                .filter(each -> shell.status(each) != Status.VALID)
                .filter(each -> sealedTypes.lacksOnlyDefaultCases(results.problems(each, each.source(), 0)))
                .toList()
                .forEach(each -> evaluateAgain(each.source()));
    }

    private void retryCallersOfOverloads(List<Result> errors) {
        learnerCode
                .snippets()
                .filter(each -> overloads.seesTwoVersions(each) && WaitingDeclarations.canWait(each))
                .toList()
                .forEach(each -> retryOne(each.source(), errors));
    }

    private void retryUntilNoneIsAccepted(List<Result> errors) {
        int before = Integer.MAX_VALUE;
        while (waiting.all().size() < before) {
            before = waiting.all().size();
            for (DeclarationSnippet each : waiting.snippets().toList()) {
                retryOne(each.source(), errors);
            }
        }
    }

    private void retryOne(String edited, List<Result> errors) {
        evaluateAgain(edited).filter(result -> !result.succeeded()).ifPresent(errors::add);
    }

    private Optional<Result> evaluateAgain(String edited) {
        String written = SnippetEdits.written(edited);
        return evaluate(written, written, 0);
    }

    LearnerCode learnerCode() {
        return learnerCode;
    }

    /** JShell drops a definition for its successor even if that does not compile. */
    private void declareAgain(Snippet dropped) {
        // A variable is not declared again, because its initializer may act on the cluster.
        if (isPreloaded(dropped) && !(dropped instanceof VarSnippet)) {
            preload(dropped.source());
        } else if (!(dropped instanceof VarSnippet)) {
            overloads.eval(dropped.source());
        }
    }

    @Override
    public CapturedCommands capture(String source) throws NotRunnableException {
        return captureAsWritten(learnerCode.targets().qualify(source));
    }

    @Override
    public Optional<Result> compileError(String call) {
        return learnerCode.targets().compileError(call);
    }

    private Optional<CapturedCommands> tryToCapture(String source) {
        try {
            return Optional.of(captureAsWritten(source));
        } catch (NotRunnableException e) {
            return Optional.empty();
        }
    }

    private CapturedCommands captureAsWritten(String source) throws NotRunnableException {
        CapturedCommands capture = CapturedCommands.empty();
        preloading = true;
        control.capture(capture);
        try {
            for (SnippetEvent event : shell.eval(source)) {
                if (event.status() == Status.REJECTED) {
                    String error = CompileProblem.inAClause(results.problems(event.snippet(), source, 0));
                    throw new NotRunnableException(learnerCode.unusable(error).orElse(error));
                }
                if (event.causeSnippet() == null && event.snippet() instanceof VarSnippet temporary) {
                    shell.drop(temporary);
                }
            }
            return capture;
        } finally {
            control.endCapture();
            preloading = false;
        }
    }

    @Override
    public List<byte[]> initializers() {
        return initializers.harmless(
                each -> shell.status(each).isActive() && !isPreloaded(each),
                learnerCode.actingMethods(),
                this::tryToCapture);
    }

    @Override
    public Optional<String> unfinished(String source) {
        return shell.methods()
                .filter(each -> !isPreloaded(each) && !unresolved.missing(each).isEmpty())
                .filter(each -> !learnerCode.targets().isInAClass(each.name(), source))
                .filter(each -> Pattern.compile("\\b" + each.name() + "\\b")
                        .matcher(source)
                        .find())
                .map(unresolved::inWords)
                .findFirst();
    }

    @Override
    public List<Variable> variables() {
        return shell.variables()
                // A variable of an unknown type has no value to ask for.
                .filter(each -> !isPreloaded(each) && shell.status(each) == Status.VALID)
                .map(each -> new Variable(each.typeName(), each.name(), shell.varValue(each)))
                .toList();
    }

    @Override
    public List<String> snippets() {
        return learnerCode.texts();
    }

    @Override
    public void prefer(List<String> definitions) {
        definitions.forEach(log::moveToEnd);
    }

    @Override
    public List<String> definitions() {
        return sources(learnerCode.definitions());
    }

    @Override
    public List<String> definitionsUsedBy(String source) {
        return sources(Definition.usedBy(source, learnerCode.definitions()));
    }

    /** The variables of {@code int a, b;} share one source. */
    private static List<String> sources(List<Definition> definitions) {
        return definitions.stream().map(Definition::source).distinct().toList();
    }

    @Override
    public List<Completion> complete(String source, int cursor) {
        int[] anchor = {cursor};
        return shell.sourceCodeAnalysis().completionSuggestions(source, cursor, anchor).stream()
                .filter(suggestion -> !suggestion.continuation().startsWith("quorumbook"))
                .map(suggestion -> completion(suggestion.continuation(), anchor[0]))
                .distinct()
                .toList();
    }

    private static Completion completion(String text, int from) {
        boolean open = text.endsWith(".") || text.endsWith("(") || text.endsWith("<");
        return new Completion(from, text, !open);
    }

    @Override
    public Optional<SnippetLine> snippetLine(String className, int line) {
        return learnerCode.line(className, line);
    }

    @Override
    public List<JavadocEntry> explain(String source, int cursor) {
        return new JavadocLookup(shell.sourceCodeAnalysis(), libraries.jars()).at(source, cursor);
    }

    @Override
    public void close() {
        shell.close();
        libraries.giveBack();
    }

    /** Gives JShell the control that we made. */
    private record Provider(AgentExecutionControl control) implements ExecutionControlProvider {
        @Override
        public String name() {
            return "quorumbook";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return control;
        }
    }
}
