package quorumbook.repl.engine.program;

import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import quorumbook.repl.engine.Predefined;

/**
 * Tells a line that tries the program, such as {@code String made = createOnce();}, from a field. A field is initialized in every
 * worker. A trial line stays outside the class and runs once, and so does whatever uses its variable.
 *
 * <p>A variable is never a trial line if the task's methods need it, if it has an access modifier, or if it sets up a field that they
 * need.
 */
final class TrialLines {
    private static final Set<Modifier> ACCESS = EnumSet.of(Modifier.PRIVATE, Modifier.PROTECTED, Modifier.PUBLIC);

    /** The JDK calls these, although no code names them. */
    private static final List<String> CALLED_IMPLICITLY = List.of("toString", "hashCode", "equals");

    private final List<Part> all;
    private final List<Part> task;
    private final Set<Part> usedByTask;
    private final Set<Part> needed;
    private final Set<Part> trial;

    /** @param taskMethods if the program has none of these methods, any method may be one that the check calls */
    TrialLines(List<Part> declarations, List<String> taskMethods) {
        this.all = List.copyOf(declarations);
        this.task = select(each -> !each.isHelper() && declaresAny(each, taskMethods));
        List<Part> called = task.isEmpty()
                ? select(each -> each.input().isDeclaration() && !each.input().isVariable())
                : task;
        this.usedByTask = Part.reachedFrom(called, all);
        List<Part> roots = new ArrayList<>(called);
        roots.addAll(select(this::isAlwaysAMember));
        this.needed = Part.reachedFrom(roots, all);
        this.trial = Part.withUsers(select(each -> !needed.contains(each) && onlyTries(each)), all);
    }

    boolean contains(Part part) {
        return trial.contains(part);
    }

    Set<Part> needed() {
        return needed;
    }

    private List<Part> select(Predicate<Part> wanted) {
        return all.stream().filter(wanted).toList();
    }

    private static boolean declaresAny(Part part, List<String> methods) {
        return !part.input().isVariable() && !Collections.disjoint(part.input().methods(), methods);
    }

    private boolean isAlwaysAMember(Part part) {
        if (part.input().usesThis()) {
            return true;
        }
        if (part.input().isInitializerBlock()) {
            return part.isStatic() || (!callsTask(part) && usesNeededField(part));
        }
        if (part.input().isVariable()) {
            boolean hasAccessModifier = modifiers(part).anyMatch(ACCESS::contains);
            boolean setsUp = mayUseAClient(part) ? assignsNeededField(part) : usesNeededField(part);
            return !part.isHelper() && (hasAccessModifier || (setsUp && !callsTask(part)));
        }
        return part.input().isMethod() && declaresAny(part, CALLED_IMPLICITLY);
    }

    private boolean onlyTries(Part part) {
        if (!part.input().isVariable()) {
            return part.input().isInitializerBlock() && callsTask(part);
        }
        boolean isUsedByMember = all.stream()
                .anyMatch(each -> !each.input().isVariable() && each.input().needs(part.input()));
        boolean looksLikeAField = isUsedByMember || modifiers(part).findAny().isPresent();
        boolean callsSomething = part.code().contains("(");
        return callsSomething && (!looksLikeAField || callsTask(part) || mayUseAClient(part));
    }

    private static Stream<Modifier> modifiers(Part variables) {
        return variables.variables().flatMap(each -> Part.modifiers(each).stream());
    }

    private Stream<Part> codeRunBy(Part part) {
        return Part.reachedFrom(List.of(part), all).stream();
    }

    private boolean callsTask(Part part) {
        return codeRunBy(part).anyMatch(task::contains);
    }

    private boolean mayUseAClient(Part part) {
        return codeRunBy(part).anyMatch(each -> Predefined.mayUseAClient(each.code()));
    }

    private boolean usesNeededField(Part part) {
        return codeRunBy(part).anyMatch(each -> each.input().isVariable() && usedByTask.contains(each));
    }

    /** Whether it assigns a field that the task's methods use, and that has no initializer of its own. */
    boolean assignsNeededField(Part part) {
        List<String> blank = usedByTask.stream()
                .flatMap(Part::variables)
                .filter(each -> each.getInitializer() == null)
                .map(VariableTree::getName)
                .map(String::valueOf)
                .toList();
        return codeRunBy(part).anyMatch(code -> blank.stream().anyMatch(field -> assigns(code, field)));
    }

    private static boolean assigns(Part part, String field) {
        return part.input().uses().contains(field)
                && Pattern.compile("\\b" + Pattern.quote(field) + "\\s*=(?!=)")
                        .matcher(part.code())
                        .find();
    }
}
