package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.store.WriteFailures;

/**
 * What was said before anything was judged: by the morning it has left the screen, and who is {@code ana@monday} with it. A
 * remark on a learner stays as long as their verdicts do, until they are there again.
 */
public record Remarks(Path file, List<String> lines) {
    public static final String FILE = "remarks.txt";
    private static final int MOST_NAMES = 12;

    /**
     * Keeps them in the output folder, behind those of earlier runs that still tell something.
     *
     * @param judged by earlier runs
     * @param here who is judged by this one
     */
    static Remarks keep(Path out, Store store, List<String> now, List<AttemptResult> judged, List<Intake> here)
            throws IOException {
        Set<String> absent = judged.stream().map(AttemptResult::learner).collect(Collectors.toSet());
        here.forEach(each -> absent.remove(each.learner()));
        Path file = out.resolve(FILE);
        List<String> lines = new ArrayList<>();
        if (Files.exists(file)) {
            // Not by the methods that refuse what is no UTF-8: a person may have written into it.
            new String(StoredFile.bytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> absent.contains(learner(line)))
                    .forEach(lines::add);
        }
        lines.addAll(now);
        // The file is written again with the other outputs, which report a failure.
        new WriteFailures().attempt(file, () -> store.keep(FILE, String.join("\n", lines) + "\n"));
        return new Remarks(file, lines);
    }

    /** No learner's name has a colon in it. */
    private static String learner(String line) {
        return line.substring(0, Math.max(0, line.indexOf(": ")));
    }

    List<String> after(List<String> others) {
        return Stream.concat(others.stream(), lines.stream()).toList();
    }

    static String some(List<String> names) {
        return names.size() <= MOST_NAMES
                ? names.stream().collect(Texts.joining(", "))
                : Message.of("{0} and {1} more", names.subList(0, MOST_NAMES), names.size() - MOST_NAMES);
    }
}
