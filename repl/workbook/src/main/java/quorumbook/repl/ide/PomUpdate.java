package quorumbook.repl.ide;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.io.AtomicFiles;

/**
 * Updates the libraries in the {@code pom.xml} of a learner's project; the constants are the possible results. The file is edited as text,
 * because an XML library would not preserve the learner's formatting.
 */
public enum PomUpdate {
    UNCHANGED,
    UPDATED,
    /** The file is left unchanged, because it lacks the Maven profiles that Quorumbook generated, or is not UTF-8. */
    NOT_POSSIBLE;

    private static final List<String> PROFILES = List.of("installed", "downloaded");

    /** Also matches comments, so that a dependency inside a comment is skipped. */
    private static final Pattern DEPENDENCY = Pattern.compile("(?s)<!--.*?-->|\\s*+<dependency>.*?</dependency>");

    /** Updates the file. {@code freshPom} is the {@code pom.xml} that a new project would get. */
    static PomUpdate of(Path pom, String freshPom) throws IOException {
        String before;
        try {
            before = Files.readString(pom);
        } catch (CharacterCodingException e) {
            return NOT_POSSIBLE;
        }
        if (!PROFILES.stream().allMatch(id -> profile(id, before).find())) {
            return NOT_POSSIBLE;
        }
        String after = updatedPom(before, before.contains("\r\n") ? freshPom.replace("\n", "\r\n") : freshPom);
        if (after.replaceAll("\\s", "").equals(before.replaceAll("\\s", ""))) {
            return UNCHANGED;
        }
        AtomicFiles.write(pom.toRealPath(), after);
        return UPDATED;
    }

    private static String updatedPom(String before, String freshPom) {
        // Only the release without H2 wrote trimStackTrace=true. With H2, that value is the learner's choice.
        String text = before.contains("com.h2database") ? before : withValue(before, "trimStackTrace", freshPom);
        text = withValue(text, "quorumbook.lib", freshPom);
        for (String id : PROFILES) {
            MatchResult old = profile(id, text).results().findFirst().orElseThrow();
            MatchResult wanted = profile(id, freshPom).results().findFirst().orElseThrow();
            text = text.substring(0, old.start())
                    + withValue(withValue(old.group(1), "exists", freshPom), "missing", freshPom)
                    + updatedDependencies(old.group(2), wanted.group(2))
                    + text.substring(old.end());
        }
        return text;
    }

    /** Quorumbook's dependencies come first, followed by any that the learner has added. */
    private static String updatedDependencies(String old, String wanted) {
        List<String> managedArtifacts = DEPENDENCY
                .matcher(wanted)
                .results()
                .map(each -> value(each.group(), "artifactId"))
                .toList();
        return wanted.stripTrailing()
                + DEPENDENCY.matcher(old).replaceAll(each -> {
                    boolean isManaged = value(each.group(), "groupId").equals("installed")
                            || managedArtifacts.contains(value(each.group(), "artifactId"));
                    return isManaged && !each.group().startsWith("<!--") ? "" : "$0";
                });
    }

    /** Matches a profile. Group 1 is its text before the dependencies, and group 2 is the dependencies. */
    private static Matcher profile(String id, String pom) {
        return Pattern.compile("(?s)(<id>\\s*" + id + "\\s*</id>.*?<dependencies>)(.*?)(?=</dependencies>)")
                .matcher(pom);
    }

    private static String withValue(String xml, String tag, String freshPom) {
        return element(tag, xml).replaceAll(Matcher.quoteReplacement(value(freshPom, tag)));
    }

    private static String value(String xml, String tag) {
        return element(tag, xml)
                .results()
                .findFirst()
                .map(found -> found.group().strip())
                .orElse("");
    }

    private static Matcher element(String tag, String xml) {
        return Pattern.compile("(?<=<" + tag + ">)[^<]*(?=</)").matcher(xml);
    }
}
