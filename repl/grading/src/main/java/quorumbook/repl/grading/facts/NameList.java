package quorumbook.repl.grading.facts;

import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;

/** Lists names in a message. */
public final class NameList {
    private static final int MAX_NAMES = 12;

    private NameList() {}

    /** The first names, and the number of the others. */
    public static String of(List<String> names) {
        // A site's export has the family name first, followed by a comma.
        String separator = names.stream().anyMatch(each -> each.contains(",")) ? "; " : ", ";
        String first = names.stream().limit(MAX_NAMES).collect(Texts.joining(separator));
        return names.size() <= MAX_NAMES ? first : Message.of("{0} and {1} more", first, names.size() - MAX_NAMES);
    }
}
