package quorumbook.repl.input;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A file that only declares types does nothing by itself: it counts on whoever runs it to call {@code main}. */
final class MainMethod {
    private static final String SPACE = "(?:\\s|//[^\n]*+|/\\*[\\s\\S]*?\\*/)*+";
    private static final String MODIFIERS =
            "(?:(?:@(?!interface)[\\w.]+(?:\\([^)]*+\\))?|\\b(?:public|abstract|final|static|sealed|non-sealed|strictfp)\\b)"
                    + SPACE + ")*+";
    private static final Pattern DECLARATION = Pattern.compile(SPACE + "(?:(?:package|import)\\s[\\s\\S]*|" + MODIFIERS
            + "(?:class|interface|@interface|enum|record)\\s+(\\w+)[\\s\\S]*)?");
    private static final Pattern MAIN =
            Pattern.compile("\\bstatic\\s+(?:\\w+\\s+){0,3}void\\s+main\\s*\\(\\s*(?:final\\s+)?String\\b");

    private static final Pattern MENTION = Pattern.compile("\\bmain\\s*\\(");

    private static final Pattern OTHER_METHOD =
            Pattern.compile("(?![^{]*\\b(?:private|main)\\b)[^={]*\\s\\p{Ll}\\w*+\\s*+\\(");

    private MainMethod() {}

    /** Whether a class has a method besides {@code main} that a check could call. */
    static boolean hasOtherMethods(List<String> inputs) {
        return declarations(inputs).stream()
                .map(java -> JavaOutline.of(java).code())
                .flatMap(type -> JavaFile.split(type.substring(type.indexOf('{') + 1)).stream())
                .anyMatch(member -> OTHER_METHOD.matcher(member).lookingAt());
    }

    /** Of several source files, only the one that the learner named is run. */
    private static List<String> declarations(List<String> inputs) {
        return inputs.stream()
                .filter(input -> Language.of(input) != Language.COMMAND)
                .flatMap(
                        input -> JavaSources.of(input)
                                .map(sources -> sources.files().get(0).declarations())
                                .orElse(List.of(input))
                                .stream())
                .toList();
    }

    /** Adds the call, if all Java of the inputs are declarations and none of them calls it. */
    static void call(List<String> inputs) {
        List<String> java = declarations(inputs);
        int last = IntStream.range(0, inputs.size())
                .filter(index -> Language.of(inputs.get(index)) != Language.COMMAND)
                .max()
                .orElse(0);
        String code = JavaOutline.of(String.join("\n", java)).code();
        if (MENTION.matcher(code).results().count() == 1
                && java.stream().allMatch(input -> DECLARATION.matcher(input).matches())) {
            java.stream()
                    .filter(input -> MAIN.matcher(input).find())
                    .map(DECLARATION::matcher)
                    .filter(type -> type.matches() && type.group(1) != null)
                    .findFirst()
                    .ifPresent(type -> inputs.add(last + 1, type.group(1) + ".main(new String[0]);"));
        }
    }
}
