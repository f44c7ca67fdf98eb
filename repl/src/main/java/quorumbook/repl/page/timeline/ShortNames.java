package quorumbook.repl.page.timeline;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.repl.i18n.Translator;

/** Shortens the ids in some texts, so that names which differ still differ, and sequence numbers stay. */
final class ShortNames {
    private static final int MIN_KEPT = 2;

    /** One pattern, because a part of a UUID can look like the suffix that makes a path unique: {@code /orders-4f2a-1-17}. */
    private static final Pattern PART = Pattern.compile("(?<uuid>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"
            + "|(?<id>[0-9a-f]{14,}+)(?![a-z])"
            + "|…?(?=\\d{10}\\b)0{5,8}(?<number>\\d{2,5})\\b"
            + "|-[0-9a-f]{4}-\\d{1,3}-\\d{1,4}\\b");

    private final Set<String> ids = new HashSet<>();

    ShortNames(Stream<String> texts) {
        texts.flatMap(text -> PART.matcher(text).results())
                .map(MatchResult::group)
                .filter(part -> part.length() >= 14 && !part.startsWith("-"))
                .forEach(ids::add);
    }

    /** Also translates the text, and replaces its control characters. */
    String apply(String text) {
        Matcher part = PART.matcher(Translator.current().value(text));
        return part.replaceAll(found -> shortened(part)).replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }

    /** UUIDs differ at their beginning, by which they also sort, and session ids at their end. */
    private String shortened(Matcher part) {
        if (part.group("uuid") != null) {
            return ids.size() < 2 ? "…" : unique(part.group(), (id, length) -> id.substring(0, length)) + "…";
        }
        if (part.group("id") != null) {
            return "…" + unique(part.group(), (id, length) -> id.substring(id.length() - length));
        }
        return part.group("number") == null ? "" : "…" + part.group("number");
    }

    private String unique(String id, BiFunction<String, Integer, String> piece) {
        int length = MIN_KEPT;
        for (String other : ids) {
            while (!other.equals(id)
                    && length < Math.min(id.length(), other.length())
                    && piece.apply(id, length).equals(piece.apply(other, length))) {
                length++;
            }
        }
        return piece.apply(id, length);
    }
}
