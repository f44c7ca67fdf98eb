package quorumbook.repl.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;
import quorumbook.repl.input.JavaFile;
import quorumbook.repl.input.JavaSources;

/** The source files of a session. It keeps their classes on JShell's class path, imported, and loaded in the learner's JVM. */
final class SourceClasses {
    private final JShell shell;
    private final AgentControl control;
    private final SourceCompiler compiler;
    private final Consumer<String> preload;
    private final Consumer<String> evaluate;
    private final List<Entry> entries = new ArrayList<>();
    private List<ClassFile> workbookClass = List.of();

    /** Files that were compiled together are replaced together, so a deleted helper does not stay. */
    private record Entry(String input, List<String> names, List<ClassFile> classes) {
        Stream<ClassFile> topLevel() {
            return classes.stream()
                    .filter(each -> names.contains(
                            each.binaryName().substring(each.packageName().length() + 1)));
        }

        boolean isImportedBy(ImportSnippet snippet) {
            return topLevel()
                    .anyMatch(type -> (snippet.fullname() + ".").startsWith(type.binaryName() + ".")
                            || snippet.fullname().equals(type.packageName() + ".*"));
        }
    }

    SourceClasses(
            JShell shell,
            AgentControl control,
            SourceCompiler compiler,
            Consumer<String> preload,
            Consumer<String> evaluate) {
        this.evaluate = evaluate;
        this.shell = shell;
        this.control = control;
        this.compiler = compiler;
        this.preload = preload;
    }

    List<String> inputs() {
        return entries.stream().map(Entry::input).toList();
    }

    List<String> names(String input) {
        return entries.stream()
                .filter(each -> each.input().equals(input))
                .flatMap(each -> each.names().stream())
                .toList();
    }

    /** Empty for classes in a script that may use its snippets. JShell has to take those. */
    Optional<Result> define(String input, JavaSources sources) {
        List<String> names = sources.typeNames();
        List<Entry> replaced = declaring(names);
        SourceCompiler.Outcome outcome = compile(sources, replaced);
        JavaFile first = sources.files().get(0);
        boolean isInScript = !sources.isMarked() && !first.usesWorkbookClass();
        if (isInScript && usesRedefinedName(input)) {
            return Optional.empty();
        }
        if (!outcome.errors().isEmpty()) {
            // JShell skips an import that fails, so a released submission could have one that it does not use.
            boolean onlyImportsFail = sources.files().size() == 1
                    && !first.usesWorkbookClass()
                    && outcome.errors().stream().allMatch(Problem::isInAnImport);
            return onlyImportsFail || (isInScript && outcome.mayNeedSnippets())
                    ? Optional.empty()
                    : Optional.of(RemovedApis.explain(
                            new Result.Rejected(input, MissingLibraries.explain(outcome.errors()), Optional.empty())));
        }
        shell.types().filter(type -> names.contains(type.name())).toList().forEach(shell::drop);
        replace(replaced, List.of(new Entry(input, names, outcome.classes())));
        if (isInScript) {
            // A script's imports also hold for the snippets after its classes.
            first.imports().forEach(evaluate);
        }
        return Optional.of(new Result.Declared(
                input, "class", String.join(", ", names), replaced.isEmpty() ? "created" : "replaced", List.of()));
    }

    /** Such as a {@code zk} that the script has declared itself. javac would bind the name to ours. */
    private boolean usesRedefinedName(String input) {
        return Stream.concat(shell.variables(), shell.methods())
                .filter(each -> !Session.isPreloaded(each) && Preload.NAMES.contains(each.name()))
                .anyMatch(each -> new JavaWords(input).contain(each.name()));
    }

    Optional<SnippetLine> line(String className, int line) {
        String type = className.substring(className.lastIndexOf('.') + 1).replaceFirst("\\$.*", "");
        return declaring(List.of(type)).stream()
                .flatMap(entry -> JavaSources.of(entry.input()).orElseThrow().files().stream())
                .filter(file -> line > 0 && file.typeNames().contains(type))
                .findFirst()
                .map(file -> new SnippetLine(file.text(), line - 1));
    }

    /** Removes the files that came with that type, and tells whether there were any. */
    boolean remove(String name) {
        List<Entry> replaced = declaring(List.of(name));
        if (!replaced.isEmpty()) {
            replace(replaced, List.of());
        }
        return !replaced.isEmpty();
    }

    private List<Entry> declaring(List<String> names) {
        return entries.stream()
                .filter(each -> !Collections.disjoint(each.names(), names))
                .toList();
    }

    private SourceCompiler.Outcome compile(JavaSources sources, List<Entry> replaced) {
        if (workbookClass.isEmpty()) {
            workbookClass = compiler.compileWorkbookClass();
        }
        compiler.libraries().setLearnersClasses(classesWithout(replaced));
        try {
            return compiler.compile(sources.files());
        } finally {
            compiler.libraries().setLearnersClasses(classesWithout(List.of()));
        }
    }

    private List<ClassFile> classesWithout(List<Entry> excluded) {
        return Stream.concat(
                        workbookClass.stream(),
                        entries.stream()
                                .filter(each -> !excluded.contains(each))
                                .flatMap(each -> each.classes().stream()))
                .toList();
    }

    /** An import of a class that is gone would break every snippet. Importing again also recompiles the snippets that use it. */
    private void replace(List<Entry> old, List<Entry> added) {
        List<ImportSnippet> imports = shell.imports()
                .filter(each -> old.stream().anyMatch(entry -> entry.isImportedBy(each)))
                .toList();
        imports.forEach(shell::drop);
        entries.removeAll(old);
        entries.addAll(added);
        List<ClassFile> classes = classesWithout(List.of());
        compiler.libraries().setLearnersClasses(classes);
        // Nothing else makes JShell forget the classes that its compiler has read.
        shell.addToClasspath("");
        control.loadSources(classes.stream()
                .collect(Collectors.toMap(ClassFile::binaryName, ClassFile::bytes, (ours, other) -> ours)));
        added.stream().flatMap(Entry::topLevel).forEach(type -> preload.accept("import " + type.binaryName() + ";"));
        imports.stream().filter(each -> !Session.isPreloaded(each)).forEach(each -> evaluate.accept(each.source()));
    }
}
