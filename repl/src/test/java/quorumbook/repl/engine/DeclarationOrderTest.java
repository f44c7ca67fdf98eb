package quorumbook.repl.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Methods and types work in any order, as they do in a Java source file. */
class DeclarationOrderTest {
    private final LearnerJava java = LearnerJava.open(Settings.of(List.of()), new Heard());

    @AfterEach
    void close() {
        java.close();
    }

    private String valueAfter(String expression, String... declarations) {
        for (String declaration : declarations) {
            Evaluation evaluation = java.evaluate(declaration);
            assertThat(evaluation.shown()).noneMatch(line -> line.contains("Error"));
        }
        return String.join("\n", java.evaluate(expression).shown());
    }

    @Test
    void aCallerMayCatchWhatALaterHelperThrows() {
        assertThat(valueAfter(
                        "caller()",
                        "int caller() { try { helper(); return 1; } catch (IOException e) { return 2; } }",
                        "void helper() throws IOException { throw new IOException(); }"))
                .endsWith("==> 2");
    }

    @Test
    void aClassMayImplementTheNestedTypeOfALaterOne() {
        assertThat(
                        valueAfter(
                                "Outer.ask()",
                                "class First implements Outer.Asked { @Override public int answer() { return 3; } }",
                                "class Outer { interface Asked { int answer(); } static int ask() { return new First().answer(); } }"))
                .endsWith("==> 3");
    }

    @Test
    void twoMethodsMayCatchWhatTheOtherThrows() {
        assertThat(
                        valueAfter(
                                "ping(1)",
                                "int ping(int n) throws IOException { try { return pong(n); } catch (TimeoutException e) { return 4; } }",
                                "int pong(int n) throws TimeoutException { try { if (n > 1) ping(0); } catch (IOException e) {} throw new TimeoutException(); }"))
                .endsWith("==> 4");
    }

    @Test
    void aRealErrorIsStillShownAtOnce() {
        assertThat(java.evaluate("int wrong() { later(); return \"text\"; }").shown())
                .anyMatch(line -> line.contains("incompatible types"));
    }

    @Test
    void aMisspeltMethodOfAVariableDoesNotWait() {
        Evaluation evaluation = java.evaluate("void read(Reader in) { try { in.raed(); } catch (IOException e) {} }");

        assertThat(evaluation.succeeded()).isFalse();
    }

    @Test
    void aMissingLibraryIsNamedOnce() {
        List<String> shown = java.evaluate("import org.junit.Test;\nimport org.junit.Before;")
                .shown();

        assertThat(shown)
                .filteredOn(line -> line.contains("The libraries here are"))
                .hasSize(1);
    }
}
