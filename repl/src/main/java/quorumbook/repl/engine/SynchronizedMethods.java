package quorumbook.repl.engine;

import com.sun.source.tree.MethodTree;
import javax.lang.model.element.Modifier;

/**
 * Makes all {@code synchronized} methods outside of classes share one lock, as the methods of one class do. JShell refuses the
 * modifier or, in later JDKs, gives each method a lock of its own.
 */
final class SynchronizedMethods {
    private static final String KEYWORD = "synchronized";
    private static final String HIDDEN = "/*$locked$*/";

    /** The learner's class loader is the one object that each worker has to itself. */
    private static final String ENTER = "{ synchronized (new Object() {}.getClass().getClassLoader()) ";

    private static final String LEAVE = "/*$unlock$*/}";

    private SynchronizedMethods() {}

    /** Any other snippet stays as it is. Line numbers do not change. */
    static String rewritten(String snippet) {
        if (!snippet.contains(KEYWORD)) {
            return snippet;
        }
        ParsedMembers parsed = ParsedMembers.of(snippet);
        return parsed.first(MethodTree.class)
                .filter(method -> !parsed.hasErrors()
                        && method.getBody() != null
                        && method.getModifiers().getFlags().contains(Modifier.SYNCHRONIZED))
                .map(method -> {
                    int keyword = snippet.lastIndexOf(KEYWORD, parsed.end(method.getModifiers()));
                    return keyword < 0
                            ? snippet
                            : new StringBuilder(snippet)
                                    .insert(parsed.end(method.getBody()), LEAVE)
                                    .insert(parsed.start(method.getBody()), ENTER)
                                    .replace(keyword, keyword + KEYWORD.length(), HIDDEN)
                                    .toString();
                })
                .orElse(snippet);
    }

    /** The snippet as the learner wrote it. */
    static String written(String rewritten) {
        return rewritten.replace(HIDDEN, KEYWORD).replace(ENTER, "").replace(LEAVE, "");
    }

    static int writtenOffset(String rewritten, int offset) {
        int enter = rewritten.indexOf(ENTER);
        return enter < 0 || offset <= enter ? offset : Math.max(enter, offset - ENTER.length());
    }
}
