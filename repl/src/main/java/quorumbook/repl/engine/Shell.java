package quorumbook.repl.engine;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.JavaFile;

/** JShell, in our words, in this JVM or in one of its own. For one thread at a time. */
interface Shell extends AutoCloseable {
    /** The first snippet of a source. */
    Piece analyze(String source);

    /**
     * A source as far as its first snippet.
     *
     * @param snippet empty if there is none, or what is there is not Java
     * @param remaining what follows it
     */
    record Piece(Completeness completeness, Optional<String> snippet, String remaining) {}

    /** Whether the last snippet of the source is complete. */
    default Completeness completeness(String source) {
        String rest = source;
        boolean any = false;
        while (true) {
            Piece piece = analyze(rest);
            if (piece.completeness() == Completeness.EMPTY) {
                return any ? Completeness.COMPLETE : Completeness.EMPTY;
            }
            if (piece.completeness() != Completeness.COMPLETE
                    || piece.remaining().isEmpty()) {
                return piece.completeness();
            }
            any = true;
            rest = piece.remaining();
        }
    }

    /** Takes part of what is there before anything is typed; empty if it was taken. */
    Optional<Result> preload(String source);

    /** As {@link #preload}, and again in each JVM to come. */
    Optional<Result> preloadEachTime(String source);

    /** Whether a preloaded variable is there and not replaced by one of the learner's. */
    boolean hasPreloaded(String name);

    void drop(String name);

    /** Removes the learner's definitions of that name, and tells whether there were any. */
    boolean dropOwn(String name);

    /**
     * Evaluates one snippet, or source files. For the latter, an empty result means that they must be given as {@link #snippetsOf}.
     *
     * @param whole all that was typed, which problems are placed in
     * @param offset where in it the snippet begins
     */
    Optional<Result> evaluate(String snippetSource, String whole, int offset);

    /**
     * Compiles again the declarations that wait for a later one.
     *
     * @return those that now turn out to have an error of their own, and notes on what the last declaration did to earlier ones
     */
    List<Result> retryWaiting();

    /**
     * Compiles one snippet and runs nothing; afterwards the session is as it was before.
     *
     * @throws NotRunnableException if the compiler does not take it
     */
    Capture capture(String source) throws NotRunnableException;

    /** What gives the learner's variables the values that they were declared with, as far as that harms nobody. */
    List<byte[]> initializers();

    /** The first method of the learner's that {@code source} mentions and that cannot run yet, in words. */
    Optional<String> unfinished(String source);

    /** The errors of the learner's latest version of what that call would run, if it did not compile. */
    Optional<Result> compileError(String call);

    List<Variable> variables();

    List<String> snippets();

    /** Those of them that define something, and make no more of it when they are typed again elsewhere. */
    List<String> definitions();

    /** Makes these definitions the latest, so that a check calls their methods. Only the prompt changes between lessons. */
    default void prefer(List<String> definitions) {}

    /** The imports and types after a package declaration, one by one. */
    default List<String> snippetsOf(JavaFile file) {
        return new InputReader(java -> completeness(java) == Completeness.INCOMPLETE)
                .split(file.text().substring(file.packageEnd()));
    }

    /** Those definitions that the source uses, directly or through others. */
    List<String> definitionsUsedBy(String source);

    /** The line of the learner's snippet that became this line of a generated class, if that is certain. */
    Optional<SnippetLine> snippetLine(String className, int line);

    List<Completion> complete(String source, int cursor);

    List<Explanation> explain(String source, int cursor);

    @Override
    void close();
}
