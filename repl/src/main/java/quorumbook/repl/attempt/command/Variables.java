package quorumbook.repl.attempt.command;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import quorumbook.labs.history.Given;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Submission;

/** Replaces {@code $name} in a command with the given value, or else the Java variable, of that name. */
final class Variables {
    private static final Pattern NAME = Pattern.compile("\\$\\{?[A-Za-z]");

    private Variables() {}

    static String expand(AttemptSession session, String text) {
        String given = Submission.particular(text, session.given().values());
        // Reading the variables calls toString on each of them.
        if (!NAME.matcher(given).find()) {
            return given;
        }
        Map<String, String> values = new HashMap<>();
        session.interpreters().variables().forEach(each -> values.put(each.name(), unquoted(each.value())));
        return new Given(0, values).fill(given);
    }

    static boolean isDeclared(AttemptSession session, String name) throws InterruptedException {
        session.awaitReady();
        return session.interpreters().variables().stream()
                .anyMatch(each -> each.name().equals(name));
    }

    private static String unquoted(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return quoted ? value.substring(1, value.length() - 1) : value;
    }
}
