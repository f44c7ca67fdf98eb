package quorumbook.repl.workbook.program;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import quorumbook.repl.input.Declaration;
import quorumbook.repl.input.JavaSources;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.input.ProgramSource.LocatedInput;

/**
 * The edits that the prompt makes to a program, as pure functions. They preserve all other declarations and all comments. An input is one
 * snippet or command of the program. The set-up of a variable is the statements that initialize it.
 */
public final class SourceEdits {
    private SourceEdits() {}

    /**
     * The program with the typed declaration, which replaces its earlier versions or is added.
     *
     * @param comments the comment lines to put above the declaration, after the comments of the earlier version
     * @param superseded selects further inputs that the declaration replaces
     */
    public static ProgramSource with(
            ProgramSource program, ParsedInput typed, List<String> comments, Predicate<ParsedInput> superseded) {
        List<LocatedInput> old = matching(program, each -> typed.redefines(each) || superseded.test(each))
                .toList();
        if (old.isEmpty()) {
            return inDependencyOrder(
                    program.insert(insertionLine(program, typed), lines(comments.stream(), typed.withFinalSemicolon())),
                    typed);
        }
        // Edit from the bottom up, so that the line numbers of the remaining matches stay valid.
        ProgramSource result = program;
        for (int index = old.size() - 1; index > 0; index--) {
            ParsedInput input = old.get(index).input();
            result = result.replace(
                    old.get(index), input.without(each -> typed.replaces(each) || superseded.test(input)));
        }
        ParsedInput earlier = old.get(0).input();
        List<String> above = ProgramSource.commentsAbove(earlier, program.text());
        List<String> lines = lines(comments.stream().filter(line -> !above.contains(line)), merged(earlier, typed));
        return inDependencyOrder(result.replace(old.get(0), String.join("\n", lines)), typed);
    }

    /** The program with these typed variables and statements. */
    static ProgramSource withSetUp(
            ProgramLayout layout, List<TypedScript.Addition> additions, Function<ParsedInput, List<String>> comments) {
        ProgramSource program = layout.source();
        Map<String, Set<String>> setUp = new HashMap<>();
        program.locatedInputs().forEach(each -> setUp.putIfAbsent(each.input().text(), layout.setUpBy(each)));
        for (TypedScript.Addition each : additions) {
            ParsedInput typed = each.input();
            program = typed.isVariable()
                    ? with(program, typed, comments.apply(typed), any -> false)
                    : withStatement(
                            program, each, lines(comments.apply(typed).stream(), typed.withFinalSemicolon()), setUp);
            setUp.put(typed.withFinalSemicolon(), each.setsUp());
        }
        return program;
    }

    /**
     * Inserts a statement below the variables that it uses, their earlier set-up, and the inputs that have used their earlier values.
     *
     * @param setUp maps the text of an input to the variables that the input sets up
     */
    private static ProgramSource withStatement(
            ProgramSource program, TypedScript.Addition statement, List<String> lines, Map<String, Set<String>> setUp) {
        Set<String> used = new HashSet<>(statement.setsUp());
        ParsedInput.neededBy(List.of(statement.input()), program.declarations())
                .forEach(each -> used.addAll(each.namesInUses()));
        Predicate<ParsedInput> isUsed = each -> each.isVariable() && !Collections.disjoint(each.names(), used);
        Predicate<ParsedInput> isEarlierSetUp =
                each -> !Collections.disjoint(setUp.getOrDefault(each.text(), Set.of()), used);
        Predicate<ParsedInput> hasSeenOldValue = each -> !TypedMembers.isMethodOrType(each)
                && statement.typedBefore().test(each)
                && !Collections.disjoint(each.uses(), statement.setsUp());
        return matching(program, isUsed.or(isEarlierSetUp).or(hasSeenOldValue))
                .reduce((upper, lower) -> lower)
                .map(last -> program.insertBelow(last, lines))
                .orElseGet(() -> program.insert(insertionLine(program, statement.input()), lines));
    }

    /** The program without the statements that set up these variables, except those that another variable needs too. */
    static ProgramSource withoutSetUpOf(ProgramLayout layout, Set<String> variables) {
        List<LocatedInput> statements = layout.setUpOnlyOf(variables);
        ProgramSource result = layout.source();
        for (int index = statements.size() - 1; index >= 0; index--) {
            result = result.replace(statements.get(index), "");
        }
        return result;
    }

    /**
     * Prepares the program for a variable that is declared again. The variable's set-up is removed, because a new declaration also discards
     * the old value in JShell. The old declaration is removed too if the new declaration uses a variable that is set up further down, so
     * that the new declaration is inserted lower.
     */
    static ProgramSource preparedFor(ProgramLayout layout, ParsedInput variable) {
        boolean isTooHigh = matching(layout.source(), variable::redefines)
                .anyMatch(old -> layout.setUpOf(variable.uses()).stream().anyMatch(each -> each.start() > old.start()));
        ProgramSource program = withoutSetUpOf(layout, variable.names());
        return isTooHigh ? without(program, variable::replaces) : program;
    }

    public static ProgramSource without(ProgramSource program, Predicate<Declaration> removed) {
        return matching(program, each -> each.declarations().stream().anyMatch(removed))
                .findFirst()
                .map(first -> without(program.replace(first, first.input().without(removed)), removed))
                .orElse(program);
    }

    private static List<String> lines(Stream<String> comments, String code) {
        return Stream.concat(comments, Stream.of(code)).toList();
    }

    /** The earlier input, with the typed code replacing the part that it redeclares. */
    private static String merged(ParsedInput earlier, ParsedInput typed) {
        List<Declaration> replaced = earlier.declarations().stream()
                .filter(each -> typed.replaces(each) || !typed.redefines(earlier))
                .toList();
        boolean fitsInside =
                replaced.size() == 1 && JavaSources.of(typed.text()).isEmpty();
        return fitsInside
                ? earlier.replacing(replaced.get(0), typed.withFinalSemicolon())
                : (typed.withFinalSemicolon() + "\n"
                                + earlier.without(each -> replaced.stream().anyMatch(each::replaces)))
                        .strip();
    }

    /**
     * The line at which a new input is inserted. Imports go to the top. Fields and their set-up go below the earlier fields, but above any
     * statement or field that uses them. Methods and types go last.
     */
    private static int insertionLine(ProgramSource program, ParsedInput typed) {
        if (typed.isImport() && !program.locatedInputs().isEmpty()) {
            return program.locatedInputs().stream()
                    .takeWhile(each -> each.input().isImport())
                    .mapToInt(LocatedInput::end)
                    .max()
                    .orElse(program.startOfComments(program.locatedInputs().get(0)));
        }
        List<ParsedInput> above = program.aboveStatements();
        Predicate<ParsedInput> isField = each -> each.isVariable() ? above.contains(each) : each.isInitializerBlock();
        int endOfText = (int) program.text().lines().count();
        if (typed.isDeclaration() && !typed.isVariable()) {
            // A method must not come between a variable and its set-up.
            boolean hasStatements = !above.equals(program.inputs());
            return matching(
                            program,
                            each -> TypedMembers.isMethodOrType(each)
                                    || (!hasStatements && Language.of(each.text()) == Language.JAVA))
                    .mapToInt(LocatedInput::end)
                    .max()
                    .orElse(endOfText);
        }
        int firstMethod = matching(program, TypedMembers::isMethodOrType)
                .map(program::startOfComments)
                .findFirst()
                .orElse(endOfText);
        List<ParsedInput> used = program.declarations().stream()
                .filter(each -> each.isVariable() && typed.needs(each))
                .toList();
        Predicate<ParsedInput> mayPrepare =
                each -> !each.isDeclaration() && used.stream().anyMatch(each::needs);
        int defaultLine = matching(program, isField.or(mayPrepare))
                .mapToInt(LocatedInput::end)
                .reduce(firstMethod, Math::max);
        return matching(program, each -> each.needs(typed) && !TypedMembers.isMethodOrType(each))
                .mapToInt(program::startOfComments)
                .reduce(defaultLine, Math::min);
    }

    /**
     * Moves up the variables that an initializer needs after this edit, because fields are initialized from the top down. Other members may
     * be in any order. Nothing moves down, so no use ends up above its declaration.
     */
    private static ProgramSource inDependencyOrder(ProgramSource program, ParsedInput typed) {
        List<ParsedInput> all = program.declarations();
        ProgramSource result = program;
        for (ParsedInput user : all) {
            boolean isAffected = typed.redefines(user) || (user.isVariable() && dependsOn(user, typed, all));
            for (ParsedInput needed : isAffected ? prerequisites(user, all) : List.<ParsedInput>of()) {
                Optional<LocatedInput> upper = matching(result, user::equals).findFirst();
                Optional<LocatedInput> lower = matching(result, needed::equals).findFirst();
                if (upper.isPresent() && lower.isPresent() && canMoveAbove(result, lower.get(), upper.get())) {
                    result = result.moveAbove(lower.get(), upper.get());
                }
            }
        }
        return result;
    }

    /** Whether the move is safe. A variable must stay below a statement or block that may prepare what its initializer uses. */
    private static boolean canMoveAbove(ProgramSource program, LocatedInput lower, LocatedInput upper) {
        List<ParsedInput> used = program.declarations().stream()
                .filter(each -> each.isVariable()
                        && lower.input().isVariable()
                        && lower.input().needs(each))
                .toList();
        return upper.start() < lower.start()
                && matching(
                                program,
                                each -> !each.isDeclaration() && used.stream().anyMatch(each::needs))
                        .noneMatch(each -> upper.start() < each.start() && each.start() < lower.start());
    }

    /** The inputs that must be above {@code user}. Variables that need each other are ignored, because no order would help. */
    private static List<ParsedInput> prerequisites(ParsedInput user, List<ParsedInput> all) {
        List<ParsedInput> needed = user.isVariable() ? ParsedInput.neededBy(List.of(user), all) : List.of();
        return all.stream()
                .filter(each -> haveSameCallableMethod(user, each, all)
                        || (each.isVariable() && needed.contains(each) && !dependsOn(each, user, all)))
                .toList();
    }

    /**
     * Whether both inputs have a method of the same name that a check could call. The check would call the input that is lower in the file,
     * but never calls a class that other code uses.
     */
    private static boolean haveSameCallableMethod(ParsedInput one, ParsedInput other, List<ParsedInput> all) {
        Predicate<ParsedInput> isCallable =
                input -> input.isMethod() || all.stream().noneMatch(each -> !each.equals(input) && each.needs(input));
        return !one.equals(other)
                && !(one.isMethod() && other.isMethod())
                && isCallable.test(one)
                && isCallable.test(other)
                && !Collections.disjoint(one.methods(), other.methods());
    }

    private static boolean dependsOn(ParsedInput user, ParsedInput used, List<ParsedInput> all) {
        return ParsedInput.neededBy(List.of(user), all).stream().anyMatch(used::redefines);
    }

    private static Stream<LocatedInput> matching(ProgramSource program, Predicate<ParsedInput> wanted) {
        return program.locatedInputs().stream().filter(each -> wanted.test(each.input()));
    }
}
