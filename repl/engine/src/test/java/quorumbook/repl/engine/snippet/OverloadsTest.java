package quorumbook.repl.engine.snippet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.repl.engine.Heard;

/** Overloads outside of classes call each other on every JDK, so a program's verdict does not depend on the grader's JDK. */
@Tag("slow")
class OverloadsTest {
    private final LearnerJava java = LearnerJava.open(LearnerSettings.of(List.of()), new Heard());

    @AfterEach
    void close() {
        java.close();
    }

    private String type(String source) {
        return String.join("\n", java.evaluate(source).shown());
    }

    @Test
    void aCallGoesToTheMostSpecificOverloadAndTheTextStaysAsTyped() {
        List<String> methods = List.of(
                "synchronized int width(String width) { return width.length(); }",
                "int width(Object any) { return width(any.toString()); }",
                "int width(int a, int b) { return a == 0 ? width(b) : width(a - 1, b * 10); }");
        for (String method : methods) {
            assertThat(type(method))
                    .contains("created method width")
                    .hasLineCount(1)
                    .doesNotContain("however");
        }

        assertThat(type("width(2, 1)")).endsWith("==> 3");
        assertThat(java.definitions()).isEqualTo(methods);
    }

    @Test
    void theCallStillWorksAfterAHelperOrEitherOverloadHasChanged() {
        type("int base() { return 1; }");
        type("int size() { return size(base()); }");
        type("int size(int n) { return n; }");
        assertThat(type("size()")).endsWith("==> 1");

        type("int base() { return 2; }");
        assertThat(type("size()")).endsWith("==> 2");
        type("int size(int n) { return 10 * n; }");
        assertThat(type("size()")).endsWith("==> 20");
        assertThat(type("int size() { return size(3); }")).contains("modified");
        assertThat(type("size()")).endsWith("==> 30");
    }

    @Test
    void aCallerMayCatchWhatTheOtherOverloadThrows() {
        type("int read(int n) throws IOException { throw new IOException(); }");
        type("int fallback() { return 2; }");

        assertThat(type("int read() { try { return read(1); } catch (IOException e) { return fallback(); } }"))
                .contains("created method read()");
        assertThat(type("read()")).endsWith("==> 2");
        type("int fallback() { return 3; }");
        assertThat(type("read()")).endsWith("==> 3");
    }

    @Test
    void aCallerWithAnErrorIsNotDeclaredAndLeavesTheOtherOverloadUsable() {
        String right = "int size(int n) { return n; }";
        type(right);

        assertThat(type("int size() { String text = 1; return size(7); }"))
                .contains("int cannot be converted")
                .doesNotContain("$mention", "cannot be applied");
        assertThat(type("size(4)")).endsWith("==> 4");
        assertThat(type("size()")).contains("Error");
        assertThat(java.definitions()).containsExactly(right);
    }

    @Test
    void anOverloadMayWaitForTheTypeOfItsParameter() {
        type("int size(Box box) { return box.n(); }");
        type("int size(int n) { return size(new Box(n)); }");
        type("record Box(int n) {}");

        assertThat(type("size(5)")).endsWith("==> 5");
    }

    @Test
    void aMethodMayCallThePredefinedMethodOfItsName() {
        String method = "void report(String what, int a, int b) { report(what, a + b); }";

        assertThat(type(method)).contains("created").doesNotContain("however");
        assertThat(type("report(\"sum\", 1, 2)")).doesNotContain("Error", "Exception");
        assertThat(java.definitions()).containsExactly(method);
    }
}
