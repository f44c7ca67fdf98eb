package quorumbook.repl.cli;

import java.nio.file.Path;
import quorumbook.labs.machine.Platform;

/** Quotes a path or name for a shell command that is printed for the user to copy. */
final class ShellWord {
    private ShellWord() {}

    static String of(Path path) {
        return of(path.toString());
    }

    static String of(String word) {
        String escaped = Platform.IS_WINDOWS
                ? word
                : word.replaceAll("[\"$`\\\\]", "\\\\$0").replace("!", "\"'!'\"");
        return escaped.equals(word) && word.matches("[\\p{L}\\p{N}_./\\\\:=,@+-]+") ? word : "\"" + escaped + "\"";
    }
}
