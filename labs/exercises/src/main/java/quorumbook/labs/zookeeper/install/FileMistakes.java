package quorumbook.labs.zookeeper.install;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Message;

/** Detects mistakes in a server's files that an editor does not show, or that would be correct in other file formats. */
final class FileMistakes {
    private static final List<String> KEYS = List.of(
            "tickTime",
            "initLimit",
            "syncLimit",
            "dataDir",
            "dataLogDir",
            "clientPort",
            "clientPortAddress",
            "server\\.\\d+");
    private static final String SETTING = "\\s*(?:" + String.join("|", KEYS) + ")\\s*[=:]";

    private FileMistakes() {}

    /** Explains why a server would misread the file because of its encoding; empty if the encoding is fine. */
    static Optional<String> encodingMistake(String text) {
        if (text.indexOf('\0') >= 0) {
            return Optional.of(
                    "the file is saved as UTF-16, which a server cannot read; save it as UTF-8 without a byte order mark");
        }
        return text.startsWith("\uFEFF")
                ? Optional.of(
                        "the file begins with an invisible byte order mark (U+FEFF), which a server reads as part of the"
                                + " first line; save it as UTF-8 without one")
                : Optional.empty();
    }

    /**
     * Adds an explanation to a failed verdict if the zoo.cfg setting that it names has a trailing comment or a backslash, or if the file's
     * encoding is the cause. The outcome never changes.
     */
    static Verdict withExplanation(Verdict verdict, String zooCfg) {
        if (!(verdict instanceof Verdict.Fail fail)) {
            return verdict;
        }
        String failureText = fail.expected() + " " + fail.actual();
        Optional<String> cause = zooCfg.lines()
                .filter(line -> line.matches("\uFEFF?" + SETTING + ".*")
                        && failureText.contains(line.replaceAll("[\uFEFF\\s]|[=:].*", "")))
                .flatMap(line -> mistake(line).stream())
                .findFirst()
                .or(() -> zooCfg.indexOf('\0') >= 0 ? encodingMistake(zooCfg) : Optional.empty());
        return cause.<Verdict>map(explanation -> new Verdict.Fail(
                        fail.expected(), Message.of("{0}; {1}", fail.actual(), explanation), fail.see(), fail.events()))
                .orElse(verdict);
    }

    private static Optional<String> mistake(String line) {
        if (line.matches(".*\\S\\s*(?:#|\\s//).*")) {
            return Optional.of("a comment needs a line of its own, because after a value it is part of the value");
        }
        if (line.contains("\\")) {
            return Optional.of("a backslash is an escape character in this file and is dropped, so write / instead");
        }
        return encodingMistake(line);
    }
}
