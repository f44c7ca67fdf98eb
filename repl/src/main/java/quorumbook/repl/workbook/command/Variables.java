package quorumbook.repl.workbook.command;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import quorumbook.labs.history.Given;
import quorumbook.repl.workbook.Desk;

/** Replaces {@code $name} in a command with the given value, or else the Java variable, of that name. */
final class Variables {
    private static final Pattern NAME = Pattern.compile("\\$\\{?[A-Za-z]");

    private Variables() {}

    static String expand(Desk desk, String text) {
        String given = Submission.particular(text, desk.given().values());
        // Reading the variables calls toString on each of them.
        if (!NAME.matcher(given).find()) {
            return given;
        }
        Map<String, String> values = new HashMap<>();
        desk.languages().variables().forEach(each -> values.put(each.name(), unquoted(each.value())));
        return new Given(0, values).fill(given);
    }

    private static String unquoted(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return quoted ? value.substring(1, value.length() - 1) : value;
    }
}
