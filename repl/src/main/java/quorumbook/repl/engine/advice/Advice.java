package quorumbook.repl.engine.advice;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.declaration.Declaration;
import quorumbook.repl.engine.declaration.ParsedMembers;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.input.MainMethod;

/** Adds advice to the results of one shell. */
public final class Advice {
    private final Supplier<List<String>> inputs;
    private final MissingLibraries missingLibraries = new MissingLibraries();

    /** @param inputs the learner's snippets and source files that still hold */
    public Advice(Supplier<List<String>> inputs) {
        this.inputs = inputs;
    }

    /** Improves the compiler's messages about a snippet. Call it for every snippet, in order. */
    public Result explain(Result result) {
        return RemovedApis.explain(missingLibraries.explain(result));
    }

    /** The rejection of source files, with improved messages. */
    public static Result rejection(String input, List<CompileProblem> errors) {
        return RemovedApis.explain(new Result.Rejected(input, MissingLibraries.explain(errors), Optional.empty()));
    }

    /** The import that resolves a name which is ambiguous only because of the predefined imports. */
    public static Optional<String> importFor(CompileProblem problem, List<String> ownImports) {
        return AmbiguousImports.importFor(problem, ownImports);
    }

    /** A note on what to do, where the prompt treats correct Java differently from {@code java}. */
    public Optional<Result> after(Result result) {
        return missingArguments(result)
                .or(() -> wrongMain(result))
                .or(() -> hiddenOverload(result))
                .map(Result.Note::new);
    }

    /** A program either fails at {@code args[0]}, or prints its usage and exits. */
    private Optional<String> missingArguments(Result result) {
        boolean failed = result instanceof Result.Thrown
                || (result instanceof Result.Ended ended && ended.cause() == Result.Cause.EXIT);
        return MainMethod.Call.of(result.source())
                .filter(call -> failed && !call.hasArguments() && call.readsArguments(inputs.get()))
                .map(call -> Texts.of(
                        "main was called without arguments. To pass some, type {0}, or add them after /open FILE.",
                        call.type() + ".main(new String[] {\"…\"})"));
    }

    private static Optional<String> wrongMain(Result result) {
        return Optional.of(result)
                .filter(each -> each instanceof Result.Declared && each.source().contains("main"))
                .flatMap(each -> MainMethod.typeWithWrongSignature(each.source()))
                .map(type -> Texts.of(
                        "The main method of {0} is not run. Declare it as {1}.",
                        type, "public static void main(String[] args)"));
    }

    /** JShell puts each method into a class of its own, where its name hides the others of that name. */
    private Optional<String> hiddenOverload(Result result) {
        boolean mayBeMethod = result instanceof Result.Rejected
                || (result instanceof Result.Declared declared
                        && declared.name().endsWith(")"));
        return Optional.of(result.source())
                .filter(source -> mayBeMethod && source.contains("{"))
                .flatMap(Advice::method)
                .filter(this::callsAnOverload)
                .map(method -> Texts.of(
                        "Outside a class, {0} cannot call another method named {0}. To do that, put both into a class.",
                        method.getName().toString()));
    }

    private boolean callsAnOverload(MethodTree method) {
        List<Integer> calls = argumentCountsOfOwnName(method);
        String name = method.getName().toString();
        return !calls.isEmpty()
                && inputs.get().stream()
                        .filter(input -> input.contains(name))
                        .flatMap(input -> method(input).stream())
                        .filter(other -> other.getName().contentEquals(name)
                                && !parameterTypes(other).equals(parameterTypes(method)))
                        // JShell compiles an overload that mentions the name together with the new one.
                        .filter(other -> argumentCountsOfOwnName(other).isEmpty())
                        .map(Declaration.Method::of)
                        .anyMatch(other -> other.isVarargs() || calls.contains(other.parameters()));
    }

    private static Optional<MethodTree> method(String snippet) {
        return ParsedMembers.of(snippet).first(MethodTree.class).filter(each -> each.getReturnType() != null);
    }

    private static List<String> parameterTypes(MethodTree method) {
        return method.getParameters().stream()
                .map(each -> String.valueOf(each.getType()))
                .toList();
    }

    private static List<Integer> argumentCountsOfOwnName(MethodTree method) {
        List<Integer> counts = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
                if (call.getMethodSelect() instanceof IdentifierTree name
                        && name.getName().contentEquals(method.getName())) {
                    counts.add(call.getArguments().size());
                }
                return super.visitMethodInvocation(call, null);
            }
        }.scan(method.getBody(), null);
        return counts;
    }
}
