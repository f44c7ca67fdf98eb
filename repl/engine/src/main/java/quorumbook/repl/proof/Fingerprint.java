package quorumbook.repl.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a wrong answer is known again by: the checks that fail, and what each of them expected and found, without that which
 * differs from attempt to attempt. Names and values are drawn anew each time, races lose another number of writes, and
 * another broker leads; the servers of an ensemble are the same each time.
 */
public record Fingerprint(List<Failed> failed) {
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    /** The four digits with which a given word ends: {@code /shop-4f2a}. */
    private static final Pattern GIVEN = Pattern.compile("-[0-9a-f]{4}(?![0-9a-z])");

    /**
     * Such words that stand by themselves, one or a list: which of the keys move is drawn as well. A list gives nothing back,
     * since a long one would need a deep stack.
     */
    private static final Pattern GIVEN_WORDS =
            Pattern.compile("(?<![/\\w-])[a-z]+-[0-9a-f]{4}(?![0-9a-z/-])(?:, [a-z]+-[0-9a-f]{4}(?![0-9a-z/-]))*+");

    private static final Pattern HEXADECIMAL = Pattern.compile("0x[0-9a-f…]+");
    /** The number that a server appends, to whatever name: {@code n-0000000007}. */
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{10}");

    /** Whose value it is. Earlier releases did not say that, and their failures are the same mistakes. */
    private static final Pattern OWNER = Pattern.compile(" \\((?:partition|member) \\d+\\)");

    /** Earlier releases wrote "get(…) in copy 2 is" for "get(…) on copy 2 returns". */
    private static final Pattern RETURNS = Pattern.compile("\\(…\\) (?:in [\\w -]+? is|on [\\w -]+? returns) ");

    /** The steps of a round of kafka/acks depend on timing. Earlier releases named records instead. */
    private static final Pattern ROUND = Pattern.compile(
            "^(?:In )?(round \\d+)(?:, the check paused | lost records that your program had reported).*");

    private static final Pattern WRONG_ANSWER =
            Pattern.compile("✗ Your answer to (\\S+) is wrong: you answered \"(.*)\"\\. .*");
    /** Releases differ in where and how they suggest it. */
    private static final Pattern RESET = Pattern.compile("; [^;]*/reset .*");

    private static final Pattern BROKER = Pattern.compile("\\bkafka\\d+");
    private static final Pattern NUMBER = Pattern.compile("(?<![A-Za-z0-9])[0-9…]+(?:\\.[0-9]+)?");

    public Fingerprint {
        failed = List.copyOf(failed);
    }

    /** A check that failed; its texts are without what differs. */
    public record Failed(String check, String expected, String actual) {
        public static Failed of(String check, String expected, String actual) {
            return new Failed(check, steady(expected), steady(actual));
        }
    }

    /** Of the page that a learner sees, as text: {@code ✗ headline  check}, and below it what was expected and found. */
    public static Fingerprint ofPage(String page) {
        List<Failed> failed = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        String expected = "";
        for (String line : page.lines().toList()) {
            if (line.startsWith("✗ ")) {
                waiting.add(line.substring(line.lastIndexOf(' ') + 1));
                // A wrong prediction has no row for what its result stores as expected.
                expected = WRONG_ANSWER.matcher(line).replaceFirst("the result matches your prediction for $1: $2");
            } else if (line.startsWith("  expected ")) {
                expected = line.substring("  expected ".length());
            } else if (line.startsWith("  actual ")) {
                // Checks that say the same say it once, below the last of them.
                for (String check : waiting) {
                    failed.add(Failed.of(check, expected, line.substring("  actual ".length())));
                }
                waiting.clear();
            }
        }
        return new Fingerprint(failed);
    }

    private static String steady(String text) {
        String one = BLANKS.matcher(text.strip()).replaceAll(" ");
        one = RESET.matcher(one).replaceAll("");
        one = OWNER.matcher(one).replaceAll("");
        one = RETURNS.matcher(one).replaceAll("(…) returns ");
        one = ROUND.matcher(one).replaceAll("$1 lost records that your program had reported as acknowledged");
        one = GIVEN_WORDS.matcher(one).replaceAll("•");
        one = GIVEN.matcher(one).replaceAll("-•");
        one = HEXADECIMAL.matcher(one).replaceAll("0x•");
        one = SEQUENTIAL.matcher(one).replaceAll("•");
        one = BROKER.matcher(one).replaceAll("kafka•");
        return NUMBER.matcher(one).replaceAll("•");
    }
}
