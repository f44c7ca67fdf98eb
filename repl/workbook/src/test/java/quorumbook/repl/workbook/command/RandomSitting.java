package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import jdk.jshell.JShell;
import jdk.jshell.VarSnippet;
import quorumbook.repl.input.JavaWords;

/** Chooses what a learner does next. Its Java uses only the names that the reference has at that time. */
final class RandomSitting {
    /** The only variable that a method uses, so that it becomes a field of a program. */
    static final String FIELD = "count";

    static final String FIELD_VALUE = "3";

    static final List<String> FIRST_DECLARATIONS = List.of(
            "int plus(int x) { return x + 1; }",
            "record Point(int x) {}",
            "boolean publish(String path, int revision, Map<String, String> settings) { return revision > 4; }");

    private static final List<String> TYPES =
            List.of("int", "int", "int", "String", "List<Integer>", "Point", "int[]", "Object");

    private final Random random;
    private final JShell reference;

    enum Kind {
        JAVA,
        /** A declaration that the learner writes in an editor, if the exercise has a file. */
        EDIT,
        /** Has a compile error. */
        TYPO,
        /** Uses the cluster, which the reference does not have, and changes no variable. */
        REQUEST,
        DROP,
        SAVE
    }

    /** @param forReference the text with the type in place of {@code var}, which the manual says is the same */
    record Step(Kind kind, String text, String forReference) {
        Step(Kind kind, String text) {
            this(kind, text, text);
        }
    }

    RandomSitting(long seed, JShell reference) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.reference = reference;
    }

    Step next() {
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> new Step(Kind.JAVA, statement());
            case 3, 4, 5 -> new Step(Kind.JAVA, declaration());
            case 6 -> new Step(Kind.EDIT, declaration());
            case 7 -> new Step(Kind.TYPO, typo());
            case 8, 9 -> request();
            case 10 -> new Step(Kind.DROP, hasMethod("twice") ? "twice" : name());
            case 11 -> random.nextBoolean() ? new Step(Kind.SAVE, "") : new Step(Kind.JAVA, "import java.text.*;");
            case 12 -> field();
            default -> variable();
        };
    }

    Step request() {
        return new Step(Kind.REQUEST, "zk.exists(\"/\" + %s, false)".formatted(number().replace("next()", FIELD)));
    }

    private Step variable() {
        String type = oneOf(TYPES);
        String name = name();
        String value = value(type);
        boolean usesItself = new JavaWords(value).contain(name);
        if (usesItself) {
            return variable();
        }
        String rest = " " + name + " = " + value;
        return new Step(Kind.JAVA, oneOf(List.of("var", "var", type)) + rest, type + rest);
    }

    private Step field() {
        return new Step(
                Kind.JAVA,
                variables("int").contains(FIELD)
                        ? "int next() { return ++%s; }".formatted(FIELD)
                        : "%s %s = %s".formatted(oneOf(List.of("var", "int")), FIELD, FIELD_VALUE));
    }

    private String value(String type) {
        String form = switch (type) {
            case "String" -> "\"s\" + %s";
            case "List<Integer>" -> "(List<Integer>) new ArrayList<>(List.of(%s))";
            case "Point" -> hasMethod("point") ? "point(%s)" : "new Point(%s)";
            case "int[]" -> "new int[] {%s}";
            // Java cannot write the type of the first.
            case "Object" -> oneOf(List.of("List.of(%s, \"s\")", "(Object) new Point(%s)"));
            default -> "%s";
        };
        return form.formatted(number());
    }

    private String number() {
        List<String> operands = new ArrayList<>(variables("int"));
        variables("String").forEach(each -> operands.add(each + ".length()"));
        variables("Point").forEach(each -> operands.add(each + ".x()"));
        variables("List<Integer>").forEach(each -> operands.add(each + ".size()"));
        variables("int[]").forEach(each -> operands.add(each + "[0]"));
        operands.add(hasMethod("next") ? "next()" : Integer.toString(random.nextInt(9)));
        List<String> forms = List.of(
                "%s",
                "plus(%s)", hasMethod("twice") ? "twice(%s)" : "plus(%s)", "(publish(\"/\", %s, Map.of()) ? 1 : 2)");
        return oneOf(forms).formatted(oneOf(operands));
    }

    private String statement() {
        List<String> statements = new ArrayList<>(List.of(number()));
        for (String each : variables("int")) {
            statements.addAll(List.of(each + "++", each + " += " + number()));
        }
        variables("List<Integer>").forEach(each -> statements.add(each + ".add(" + number() + ")"));
        TYPES.stream()
                .filter(type -> !type.equals("Object"))
                .distinct()
                .forEach(type -> variables(type).forEach(each -> statements.add(each + " = " + value(type))));
        return oneOf(statements);
    }

    private String declaration() {
        return oneOf(List.of(
                        "int plus(int x) { return x + %d; }",
                        "int twice(int x) { return 2 * plus(x) + %d; }",
                        "Point point(int x) { return new Point(x + %d); }",
                        "record Point(int x) { int m%d() { return x; } }"))
                .formatted(random.nextInt(100));
    }

    private String typo() {
        return oneOf(List.of(
                "var " + name() + " = pluss(1)",
                "int " + name() + " = pluss(1)",
                "plus(1, 2)",
                "int plus(int x) { return \"x\"; }"));
    }

    private String name() {
        return "v" + random.nextInt(5);
    }

    private List<String> variables(String type) {
        return reference
                .variables()
                .filter(each -> each.typeName().equals(type) && !each.name().startsWith("$"))
                .map(VarSnippet::name)
                .toList();
    }

    private boolean hasMethod(String name) {
        return reference.methods().anyMatch(each -> each.name().equals(name));
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
