package quorumbook.repl.engine.advice;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.Nearest;
import quorumbook.repl.engine.declaration.ParsedMembers;
import quorumbook.repl.engine.result.CompileProblem;

/**
 * The explanation and the repair for an error that beginners often get. javac's diagnostic code selects them. Its API does not give a
 * message's arguments, so names and types are read from the English text.
 *
 * @param source what the problem's offsets refer to
 */
record CommonMistakes(CompileProblem problem, String source) {
    private static final int MAX_OVERLOADS = 3;

    Optional<String> advice() {
        String code = problem.code();
        if (problem.unresolvedName().isPresent()) {
            return problem.isInAnImport()
                    ? Optional.empty()
                    : problem.unresolvedName().flatMap(this::unresolved);
        }
        if (code.startsWith("unreported.exception")) {
            return Optional.of(checkedException());
        }
        return switch (code) {
            case "incompatible.thrown.types.in.mref" ->
                say(
                        "This method throws a checked exception, which the interface does not allow. Call it in a lambda, inside try and catch.");
            case "override.meth.doesnt.throw" ->
                say(
                        "The interface does not allow this exception. Remove it from throws, and catch it inside the method.");
            case "override.weaker.access" ->
                say("A method that implements an interface must be public. Write public before it.");
            case "cant.ref.non.effectively.final.var" -> Optional.of(capturedVariable());
            case "non-static.cant.be.ref" -> found("variable\\s(this)\\s").flatMap(any -> thisOutsideAClass());
            case "var.might.not.have.been.initialized", "illegal.self.ref" -> Optional.of(uninitialized());
            case "prob.found.req", "cant.apply.symbol", "cant.apply.diamond.1" -> conversion();
            case "cant.apply.symbols" -> overloads();
            case "missing.ret.stmt" ->
                say(
                        "The method can reach its end without a result. Return a value on every path, also after a catch or a loop.");
            case "unreachable.stmt" ->
                source.contains("is not written yet")
                        ? say("Remove the starter's line that throws UnsupportedOperationException.")
                        : say(
                                "This line can never run, because it follows a return, a throw or an endless loop. Move it or remove it.");
            case "except.already.caught" ->
                say(
                        "An earlier catch already takes this exception. Put the catch of the more specific exception first.");
            case "already.defined" ->
                found("^variable\\s(\\S+)")
                        .flatMap(name -> say(
                                "The name {0} is already in use here. Choose another name, or leave out the type to assign to the existing variable.",
                                name));
            case "foreach.not.applicable.to.type" ->
                found("found:.*(Map)<")
                        .flatMap(any -> say("Loop over the entries of the map: for (var entry : map.entrySet())"));
            case "unclosed.char.lit" -> say("A string needs double quotes. Single quotes are for one character.");
            default -> Optional.empty();
        };
    }

    private Optional<String> unresolved(String name) {
        Optional<String> owner = found("location:.*?\\s((?:javax?|org)\\.[\\w.]+)");
        if (owner.isPresent()) {
            List<String> members = LibraryNames.members(owner.get());
            return members.stream()
                    .filter(each -> each.equalsIgnoreCase(name)
                            || ("get" + each).equalsIgnoreCase(name)
                            || each.equalsIgnoreCase("get" + name))
                    .findFirst()
                    .or(() -> Nearest.of(name, members).stream().findFirst())
                    .flatMap(meant -> !meant.equals(name)
                            ? say("Did you mean {0}?", meant)
                            : found("symbol:\\s+(variable)").flatMap(any -> say("Did you mean {0}?", name + "()")))
                    .or(() -> LibraryNames.advice(name));
        }
        if (found("location:\\s(variable)").isPresent()) {
            return Optional.empty();
        }
        if (name.equals("producer") || name.equals("consumer")) {
            return found("symbol:\\s+(variable)")
                    .flatMap(any -> say(
                            "There is no variable {0} here. Create the client first: {1}",
                            name,
                            name.equals("producer")
                                    ? "var producer = producer();"
                                    : "var consumer = consumer(group);"));
        }
        return LibraryNames.advice(name)
                .or(() -> found("symbol:\\s+variable\\s([a-z])").isPresent()
                        ? say(
                                "Check the spelling. A variable exists only after its declaration, and only inside the braces around that.")
                        : Optional.empty());
    }

    private String checkedException() {
        List<Tree> around = around();
        for (Tree tree : around) {
            if (tree instanceof LambdaExpressionTree) {
                return Texts.of(
                        "This lambda may not throw a checked exception, and the throws of the method around it does not apply. Catch it inside the lambda: {0}",
                        tryCatch());
            }
            if (tree instanceof MethodTree method) {
                return mayImplement(method, around)
                        ? Texts.of(
                                "A method that implements an interface cannot add exceptions to it. Catch this one inside the method: {0}",
                                tryCatch())
                        : Texts.of(
                                "Add \"throws Exception\" after the parameters of this method, or catch the exception.");
            }
        }
        return Texts.of("Catch the exception: {0}", tryCatch());
    }

    private static String tryCatch() {
        return "try { ... } catch (Exception e) { e.printStackTrace(); }";
    }

    private static boolean mayImplement(MethodTree method, List<Tree> around) {
        return method.getModifiers().getFlags().contains(Modifier.PUBLIC)
                && around.stream()
                        .anyMatch(each -> each instanceof ClassTree type
                                && (type.getSimpleName().isEmpty()
                                        || !type.getImplementsClause().isEmpty()));
    }

    private String capturedVariable() {
        boolean isAssigned = around().stream()
                        .skip(1)
                        .limit(1)
                        .anyMatch(parent -> parent.getKind().name().endsWith("CREMENT"))
                || Pattern.compile("\\s*[-+*/|&]?=(?!=)")
                        .matcher(source.substring(problem.to()))
                        .lookingAt();
        return isAssigned
                ? Texts.of(
                        "A callback cannot change the local variable {0}. Keep the value in an AtomicInteger or AtomicReference from java.util.concurrent.atomic, and use its get and set.",
                        marked())
                : Texts.of(
                        "A callback can use only local variables that never change, and {0} changes. Copy it before the callback, and use the copy inside: {1}",
                        marked(), "var %sCopy = %s;".formatted(marked(), marked()));
    }

    private Optional<String> thisOutsideAClass() {
        if (around().stream().anyMatch(ClassTree.class::isInstance)) {
            return say("A static method has no \"this\". Remove static from the method, or use another object.");
        }
        return problem.lineText().matches(".*synchronized\\s*\\(\\s*this.*")
                ? say(
                        "A method outside a class has no \"this\". Declare \"Object lock = new Object();\" above the method, and write synchronized (lock).")
                : say(
                        "A method outside a class has no \"this\", and neither has a lambda in it. A callback that passes itself on must be an anonymous class, such as new Watcher() { ... }.");
    }

    private String uninitialized() {
        List<Tree> around = around();
        boolean isOwnValue = around.stream()
                .anyMatch(each -> each instanceof VariableTree variable
                        && variable.getName().contentEquals(marked()));
        return isOwnValue
                        && around.stream()
                                .anyMatch(each -> each instanceof LambdaExpressionTree || each instanceof NewClassTree)
                ? Texts.of(
                        "{0} cannot be used inside its own declaration. Move the code into a method that the callback calls, or use an anonymous class and \"this\".",
                        marked())
                : Texts.of("The variable has no value on some path to this line. Give it one where it is declared.");
    }

    private Optional<String> conversion() {
        return found(problem.summary(), "(\\S+\\scannot\\sbe\\sconverted\\sto\\s[\\w\\[\\]]+)")
                .map(types -> types.replaceFirst("[<\\s].*\\s", ">"))
                .flatMap(types -> switch (types) {
                    case "String>byte[]" -> convert("text.getBytes(StandardCharsets.UTF_8)");
                    case "byte[]>String" -> convert("new String(bytes, StandardCharsets.UTF_8)");
                    case "int>byte[]", "long>byte[]" -> convert("String.valueOf(number).getBytes()");
                    case "byte[]>int" -> convert("Integer.parseInt(new String(bytes))");
                    case "String>int" -> convert("Integer.parseInt(text)");
                    case "int>String", "long>String" -> convert("String.valueOf(number)");
                    case "Stat>int" -> convert("stat.getVersion()");
                    case "ConsumerRecord>String" -> convert("record.value()");
                    case "Stat>boolean" ->
                        say("exists returns a Stat, or null if there is no such znode. Compare its result with null.");
                    case "String>ProducerRecord" ->
                        say("send takes a record: {0}", "producer.send(new ProducerRecord<>(topic, key, value));");
                    case "Future>RecordMetadata" ->
                        say("send returns a Future at once. Call its get() to wait for the result.");
                    default -> Optional.empty();
                });
    }

    /** The shortest ones, since a client's longer overloads are mostly its asynchronous forms. */
    private Optional<String> overloads() {
        List<String> forms = Pattern.compile("(\\w+\\(.*\\))\\sis\\snot\\sapplicable")
                .matcher(problem.message())
                .results()
                .map(each -> each.group(1).replaceAll("(?:\\w+\\.)+(?=\\w)", "").replace(",", ", "))
                .distinct()
                .sorted(Comparator.comparingLong(
                        each -> each.chars().filter(c -> c == ',').count()))
                .limit(MAX_OVERLOADS)
                .toList();
        return forms.isEmpty()
                ? Optional.empty()
                : say("The arguments must fit one of its forms, such as {0}.", Texts.join("; ", forms));
    }

    private List<Tree> around() {
        ParsedMembers members = ParsedMembers.withoutHeader(source + "\n;");
        // Statements are no members, unless they are in a block.
        return members.hasErrors()
                ? ParsedMembers.of("{" + source + "\n;}").around(problem.from() + 1)
                : members.around(problem.from());
    }

    private String marked() {
        return source.substring(problem.from(), problem.to());
    }

    private Optional<String> found(String pattern) {
        return found(problem.message(), pattern);
    }

    private static Optional<String> found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .findFirst();
    }

    private static Optional<String> convert(String example) {
        return say("To convert the value, write something like {0}.", example);
    }

    private static Optional<String> say(String template, Object... arguments) {
        return Optional.of(Texts.of(template, arguments));
    }
}
