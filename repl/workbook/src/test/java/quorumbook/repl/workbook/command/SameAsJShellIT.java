package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import jdk.jshell.JShell;
import jdk.jshell.PersistentSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.Lab;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.EndMarks;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.attempt.RecordedInput;
import quorumbook.repl.attempt.SessionHost;
import quorumbook.repl.attempt.SessionListener;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.SubmittedProgram;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.runtime.AttemptResources;
import quorumbook.repl.workbook.command.RandomSitting.Kind;
import quorumbook.repl.workbook.command.RandomSitting.Step;

/**
 * Gives random sittings to the prompt and to the JDK's JShell. After each step, every variable has the same value in both, or the prompt
 * has named it as lost. {@code -Dsittings=N} and {@code -Dseed=FIRST} choose the sittings.
 */
@Tag("ci")
@Tag("newer-jdk")
class SameAsJShellIT extends AtThePrompt {
    private static final int STEPS = 16;
    private static final Pattern LOSS =
            Pattern.compile("have lost their values[^:]*:([^.]+)|The variable (\\w+) of before is gone");

    private final JShell reference =
            JShell.builder().compilerOptions("-proc:none").build();
    private final StringBuilder transcript = new StringBuilder();
    private final List<String> typedJava = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + Long.getLong("sittings", 3));
    }

    @AfterEach
    void closeReference() {
        reference.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noValueDiffersSilentlyAndTheSavedFileRuns(long seed) throws Exception {
        // Every third sitting has no program, so that its methods are snippets.
        dialogue.submitAll(seed % 3 == 2 ? "/goto tree" : "/goto configuration");
        type(String.join("\n", RandomSitting.FIRST_DECLARATIONS));
        tellReference("import java.util.*;");
        RandomSitting.FIRST_DECLARATIONS.forEach(this::tellReference);
        RandomSitting sitting = new RandomSitting(seed, reference);

        for (int count = 0; count < STEPS; count++) {
            int start = transcript.length();
            String programBefore = programText();
            Step step = sitting.next();
            take(step);
            boolean wasTypedAgain = transcript.indexOf("Your program was loaded again", start) >= 0;
            if (wasTypedAgain || !programText().equals(programBefore)) {
                loadEditedProgram();
            }
            for (String name : lostVariables(transcript.substring(start))) {
                assertThat(mayBeLost(name, step))
                        .as("%s is lost without need after%n%s", name, transcript)
                        .isTrue();
                dropInReference(name);
            }
            assertSameValues();
        }
        // A hand-in has the typed Java only if some of it uses the cluster.
        take(sitting.request());
        String saved = save();

        assertTypedOrder(saved);
        assertRunsWithoutNewErrors(saved);
    }

    private void take(Step step) throws IOException {
        switch (step.kind()) {
            case JAVA, REQUEST -> typeValid(step.text());
            case EDIT -> edit(step.text());
            // The manual says that the earlier version of a method stays. JShell would drop it.
            case TYPO -> type(step.text());
            case DROP -> {
                type("/drop " + step.text());
                dropInReference(step.text());
            }
            case SAVE -> assertTypedOrder(save());
        }
        if (step.kind() == Kind.JAVA || step.kind() == Kind.EDIT) {
            tellReference(step.forReference());
        }
    }

    private InputResult type(String text) {
        int before = screen.text().length();
        InputResult turn = dialogue.submitAll(text);
        transcript.append("> ").append(text).append('\n').append(screen.text().substring(before));
        typedJava.add(text);
        return turn;
    }

    private void typeValid(String java) {
        assertThat(type(java)).as("%s", transcript).isNotEqualTo(InputResult.FAILED);
    }

    private void edit(String declaration) throws IOException {
        if (workbook.openProgram().isEmpty()) {
            typeValid(declaration);
            return;
        }
        String heading = declaration.substring(0, declaration.indexOf('{'));
        String others =
                programText().lines().filter(line -> !line.startsWith(heading)).collect(Collectors.joining("\n"));
        AtomicFiles.write(workbook.openProgram().orElseThrow().file().path(), others + "\n" + declaration + "\n");
        transcript.append("in an editor: ").append(declaration).append('\n');
    }

    private String programText() {
        return workbook.openProgram().map(each -> each.saved().text()).orElse("");
    }

    /** The manual says that the next call loads an edited program, and that its fields and their set-up run again. */
    private void loadEditedProgram() {
        typeValid("plus(0)");
        for (ParsedInput each : workbook.openProgram().orElseThrow().saved().inputs()) {
            if (each.isVariable()) {
                tellReference(each.text().replaceFirst("^[^=]* (\\w+ =)", "$1"));
            } else if (!each.isDeclaration()) {
                tellReference(each.text());
            }
        }
    }

    private void tellReference(String java) {
        String complete = reference.sourceCodeAnalysis().analyzeCompletion(java).source();
        assertThat(reference.eval(complete).get(0).status()).as(java).isEqualTo(Snippet.Status.VALID);
    }

    private void dropInReference(String name) {
        reference
                .snippets()
                .filter(each ->
                        each instanceof PersistentSnippet named && named.name().equals(name))
                .filter(each -> reference.status(each).isActive())
                .toList()
                .forEach(reference::drop);
    }

    private static List<String> lostVariables(String shown) {
        return LOSS.matcher(shown.replaceAll("\\s+", " "))
                .results()
                .map(loss -> loss.group(1) == null ? loss.group(2) : loss.group(1))
                .flatMap(names -> new JavaWords(names).names())
                .filter(name -> !name.startsWith("$"))
                .toList();
    }

    /**
     * An edit may take only the objects of the learner's own types, and values whose types Java cannot write. JShell also keeps the
     * dependencies of earlier variables with the same name.
     */
    private boolean mayBeLost(String name, Step step) {
        return step.kind() == Kind.TYPO
                || step.text().startsWith("import ")
                || reference
                        .snippets()
                        .anyMatch(each -> each instanceof VarSnippet variable
                                && variable.name().equals(name)
                                && Set.of("Point", "Object").contains(variable.typeName()))
                || reference.variables().noneMatch(each -> each.name().equals(name));
    }

    private void assertSameValues() {
        Map<String, String> atPrompt = new HashMap<>();
        workbook.session().interpreters().variables().forEach(each -> atPrompt.put(each.name(), each.value()));
        for (VarSnippet variable : reference.variables().toList()) {
            if (!variable.name().startsWith("$")) {
                assertThat(atPrompt.get(variable.name()))
                        .as("%s after%n%s", variable.name(), transcript)
                        .isEqualTo(reference.varValue(variable))
                        .as("%s was lost in JShell too, but not named, after%n%s", variable.name(), transcript)
                        .isNotEqualTo("null");
            }
        }
    }

    private String save() throws IOException {
        Path file = folder.resolve("saved.jsh");
        dialogue.submitAll("/save " + file);
        return Files.readString(file);
    }

    private void assertTypedOrder(String saved) {
        SubmittedProgram sections = SubmittedProgram.of(saved);
        String outsideProgram = workbook.openProgram().isPresent() ? sections.helpers() + sections.typed() : saved;
        List<String> inRunningOrder = outsideProgram
                .lines()
                .map(line -> line.replaceFirst(";$", ""))
                .filter(line ->
                        typedJava.contains(line) && !ParsedInput.of(line).isMethod())
                .toList();
        if (!inRunningOrder.isEmpty()) {
            assertThat(typedJava).as("%s%nsaved as%n%s", transcript, saved).containsSubsequence(inRunningOrder);
        }
    }

    /** As a grader runs it, with a new Java session. */
    private void assertRunsWithoutNewErrors(String saved) throws InterruptedException {
        Lab lab = workbook.session().lab();
        CapturingScreen output = new CapturingScreen();
        try (AttemptResources resources = app.newResources();
                SessionHost host = new SessionHost(
                        resources::clusters,
                        Interpreters.of(app, output),
                        output,
                        workbook.content().answerWords())) {
            AttemptSession session = new AttemptSession(host, Optional.of(lab), 1, SessionListener.NONE);
            session.awaitReady();
            if (lab.programs() > 0) {
                session.interpreters().declareProgram(lab, "saved.jsh", saved);
            }
            InputDispatcher grader = InputDispatcher.forSubmission(session);
            for (RecordedInput input : EndMarks.read(saved, grader.inputs(saved))) {
                boolean isNewError = grader.submit(input.text()) == InputResult.FAILED && !input.has(Fact.Failed.class);
                assertThat(isNewError)
                        .as("%s fails%n%s%nsaved as%n%s%n%s", input.text(), transcript, saved, output.text())
                        .isFalse();
            }
        }
    }
}
