package quorumbook.repl.workbook.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.input.SubmittedProgram;

class SourceEditsTest {
    private static String with(String program, String declaration) {
        return SourceEdits.with(
                        new ProgramSource(program, InputReader.FOR_VALID_JAVA),
                        ParsedInput.of(declaration),
                        List.of(),
                        any -> false)
                .text();
    }

    @Test
    void aMethodReplacesItsEarlierVersionAndNothingElse() {
        assertThat(with(
                        "// one\nint f() {\n  return 1;\n}\n\n\nint f(int n) { return ; ; }\n// end\n",
                        "int f() { return 2; }"))
                .isEqualTo("// one\nint f() { return 2; }\n\n\nint f(int n) { return ; ; }\n// end\n");
    }

    @Test
    void repairingAMissingBraceKeepsTheMethodsBelow() {
        assertThat(with("void f() {\n  if (true) {\n}\n\nvoid g() {}\n", "void f() {}"))
                .isEqualTo("void f() {}\n\nvoid g() {}\n");
    }

    @Test
    void aVariableStandsBeforeItsUseButAfterTheVariablesThatItNeeds() {
        assertThat(with("// uses n\nint f() { return n; }\n", "int n = 1"))
                .isEqualTo("int n = 1;\n\n// uses n\nint f() { return n; }\n");
        assertThat(with("int n = 1;\nint k = 2;\n", "int n = k;")).isEqualTo("int k = 2;\n\nint n = k;\n");
    }

    @Test
    void theImplementationThatWasTypedLastComesLast() {
        assertThat(with("void f() {}\nclass A { void f() {} }\n", "void f() { }"))
                .isEqualTo("class A { void f() {} }\n\nvoid f() { }\n");
    }

    @Test
    void aClassWithAPackageIsReplacedWithoutTheCommentsAboveIt() {
        assertThat(with("// task\n\npackage p;\nclass A {}\n", "package p;\nclass A { }"))
                .isEqualTo("// task\n\npackage p;\nclass A { }\n");
    }

    @Test
    void aSubmissionWithAnIdesClassAndCommandsStaysAScript() {
        String text = new SubmittedProgram(
                        "package p;\nimport static quorumbook.Workbook.*;\nclass A {}", "", "/predict a b")
                .text();

        assertThat(SolutionFiles.submission("acks.jsh", text, path -> Optional.empty()))
                .isEqualTo(text);
    }

    @Test
    void anImportWithAStarIsNeededUnlessItIsKnownToHaveNoneOfTheNames() {
        List<ParsedInput> imports = Stream.of("java.sql", "java.time", "org.apache.kafka.common.errors", "com.acme")
                .map(each -> ParsedInput.of("import " + each + ".*;"))
                .toList();

        assertThat(ParsedInput.neededBy(
                        List.of(ParsedInput.of("void f(Instant at) throws WakeupException {}")), imports))
                .isEqualTo(imports.subList(1, 4));
    }

    @Test
    void aProgramHidesAnOverloadFromElsewhereUnlessItCallsIt() {
        List<ParsedInput> program = List.of(ParsedInput.of("void lead(Term term) { lead(); lead(term); }"));

        assertThat(Stream.of(
                                "void lead() {}",
                                "void lead(String path) {}",
                                "void lead(int a, int b) {}",
                                "void other() {}")
                        .map(helper -> ParsedInput.of(helper).isHiddenBy(program)))
                .containsExactly(false, true, true, false);
    }

    @Test
    void noMemberMovesForTheSakeOfAMethodOrAType() {
        String rest = "\nvoid g(int n) {}\nint n;\nenum State { NEW }\n";

        assertThat(with("// about f\nvoid f() {}" + rest, "void f() { g(n + State.NEW.ordinal()); }"))
                .isEqualTo("// about f\nvoid f() { g(n + State.NEW.ordinal()); }" + rest);
    }

    @Test
    void localVariablesAndMembersAreNotNeededFromOutside() {
        assertThat(ParsedInput.of("void f(int path) { { int a = path; } var stat = a; map.put(stat, read()); }")
                        .uses())
                .containsExactlyInAnyOrder("a", "map", "read(", "read(0");
    }

    @Test
    void aSubmissionHasTheProgramFirstAndRunsItsHelpersFirst() {
        String text = new SubmittedProgram("int n = one();", "int one() { return 1; }", "/predict a b").text();

        assertThat(text).startsWith("int n = one();\n");
        assertThat(InputReader.FOR_VALID_JAVA.inputsOfProgram(text.replace("\n", "\r\n")))
                .containsExactly("int one() { return 1; }", "int n = one();", "/predict a b");
    }

    private static String without(String program, String name) {
        return SourceEdits.without(new ProgramSource(program, InputReader.FOR_VALID_JAVA), each -> each.isNamed(name))
                .text();
    }

    @Test
    void aVariableMovesAboveTheInitializerThatNowNeedsIt() {
        assertThat(with("int f() { return 1; }\nint n = f();\nint k = 2;\n", "int f() { return k; }"))
                .containsSubsequence("int f()", "int k", "int n");
    }

    @Test
    void aVariableStaysBelowTheStatementThatPreparesIt() {
        String rest = "Properties p = new Properties();\np.put(\"a\", \"b\");\nvar out = new Out(p);\n";

        assertThat(with("void send() {}\n" + rest, "void send() { out.flush(); }"))
                .isEqualTo("void send() { out.flush(); }\n" + rest);
        assertThat(with("int n = size();\nint size() { return 0; }\n" + rest, "int size() { return out.size(); }"))
                .containsSubsequence("p.put", "var out");
    }

    @Test
    void aMethodThatSharesItsLineWithAnImportIsReplaced() {
        assertThat(with("import java.io.*; int f() { return 1; }\n", "int f() { return 2; }"))
                .isEqualTo("import java.io.*; int f() { return 2; }\n");
    }

    @Test
    void aCorrectedImportReplacesTheWrongOne() {
        assertThat(with("import java.awt.List;\nimport java.sql.*;\n", "import java.util.List"))
                .isEqualTo("import java.util.List;\nimport java.sql.*;\n");
    }

    @Test
    void theOtherDeclarationsOfAnInputAndItsCommentsStay() {
        assertThat(without("package a;\nclass Helper {}\n// mine\nclass Mine {}\n", "Helper"))
                .isEqualTo("package a;\n\n// mine\nclass Mine {}\n");
        assertThat(without("int sent = 0, failed = 0; // counts\n", "sent")).isEqualTo("int failed = 0; // counts\n");
        assertThat(with("final Map<A, B> a, b = f(1, 2), c; // maps\n", "int b = 1"))
                .isEqualTo("final Map<A, B> a; int b = 1; final Map<A, B> c; // maps\n");
    }

    @Test
    void aSignatureDropsOneOverload() {
        String program = "void show(List<String> all, int n) {}\nvoid show(String one) {}\n";

        assertThat(without(program, "show(List<String> all, int n)")).isEqualTo("void show(String one) {}\n");
        assertThat(without(program, "show(String)")).isEqualTo("void show(List<String> all, int n) {}\n");
    }

    @Test
    void repairingAMissingBraceInAnIndentedFileKeepsTheMethodsBelow() {
        assertThat(with("  void f() {\n    if (true) {\n  }\n\n  void g() {}\n  // end\n", "void f() {}"))
                .isEqualTo("void f() {}\n\n  void g() {}\n  // end\n");
    }

    @Test
    void repairingAnExtraBraceRemovesTheRestOfTheOldBody() {
        assertThat(with("void f() {\n  a();\n  }\n  int b = 1;\n}\n\nvoid g() {}\n", "void f() {}"))
                .isEqualTo("void f() {}\n\nvoid g() {}\n");
    }

    @Test
    void aWrappedCommandBecomesACommentInAllItsLines() {
        ProgramSource program =
                new ProgramSource("kafka-topics --create\n  --partitions 3\nint n;\n", InputReader.FOR_VALID_JAVA);

        assertThat(program.map(each -> (each.input().isDeclaration() ? "" : "// ")
                                + each.input().text())
                        .text())
                .isEqualTo("// kafka-topics --create --partitions 3\n\nint n;\n");
    }
}
