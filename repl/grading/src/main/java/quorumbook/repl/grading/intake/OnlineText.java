package quorumbook.repl.grading.intake;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import quorumbook.repl.attempt.Submission;

/** Reads the answers that a learner has pasted into the editor of a course site, which exports them as a web page. */
final class OnlineText {
    private OnlineText() {}

    static boolean isOnlineTextFile(String file) {
        return file.equals("onlinetext.html") || file.equals("text.html");
    }

    /** The answers by exercise. Each begins with the header that {@code /submit} writes. Other text may be a note to the teacher. */
    static Map<String, String> answers(String html, Collection<String> knownExercises) {
        List<String> exercises = List.copyOf(knownExercises);
        Map<String, String> answers = new LinkedHashMap<>();
        Optional<String> exercise = Optional.empty();
        String preamble = "";
        for (String line : text(html).lines().toList()) {
            Optional<String> header =
                    line.strip().startsWith("//") ? Submission.exercise(line, exercises) : Optional.empty();
            exercise = header.isPresent() ? header : exercise;
            if (exercise.isPresent()) {
                answers.merge(exercise.get(), line + "\n", String::concat);
            } else {
                preamble += line + "\n";
            }
        }
        // If the learner changed the program's first lines, the header comes after the program. That code then belongs
        // to the first answer.
        String program = preamble;
        answers.keySet().stream()
                .findFirst()
                .filter(any -> program.contains("{"))
                .ifPresent(first -> answers.put(first, program + answers.get(first)));
        return answers;
    }

    /** Every answer has a path, a command of ours or Java in it. */
    static boolean mayHaveCode(String html) {
        return text(html).matches("(?s).*[/{;$].*");
    }

    private static String text(String html) {
        Element body = Jsoup.parse(html).body();
        // Canvas puts the assignment's title and the learner's name into the h1 element.
        body.select("h1").remove();
        StringBuilder text = new StringBuilder();
        body.traverse((node, depth) -> {
            if (node instanceof TextNode textNode && !isBetweenBlocks(textNode)) {
                text.append(textNode.getWholeText());
            } else if (node instanceof Element element && (element.isBlock() || element.nameIs("br"))) {
                text.append('\n');
            }
        });
        return text.toString().replace('\u00a0', ' ').strip();
    }

    private static boolean isBetweenBlocks(TextNode textNode) {
        return textNode.isBlank() && textNode.getWholeText().contains("\n");
    }
}
