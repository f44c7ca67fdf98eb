package quorumbook.repl.workbook.handin;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.input.JavaScanner;
import quorumbook.repl.input.JavaWords;

/**
 * Finds where Java requires a constant expression: in case labels, in annotations, and in the final variables that those use.
 *
 * @param names those that occur in such places
 */
record RequiredConstants(Set<String> names) {
    private static final Pattern LABEL_OR_ANNOTATION =
            Pattern.compile("\\bcase\\b[^:>]*+[:>]|@[\\w.]+\\s*\\([^)]*+\\)");
    private static final Pattern FINAL_DECLARATION = Pattern.compile("\\bfinal\\s[^;(){}=]*+=[^;]*+");
    private static final Pattern DECLARATOR = Pattern.compile("(\\p{javaJavaIdentifierPart}++)\\s*=[^,]*+");

    static RequiredConstants of(List<String> java) {
        String code = java.stream().map(RequiredConstants::code).collect(Collectors.joining(";"));
        Set<String> names = new HashSet<>();
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = names.addAll(places(code, names)
                    .flatMap(place -> new JavaWords(place.group()).names())
                    .toList());
        }
        return new RequiredConstants(names);
    }

    BitSet positionsIn(String java) {
        BitSet positions = new BitSet();
        places(code(java), names).forEach(place -> positions.set(place.start(), place.end()));
        return positions;
    }

    private static Stream<MatchResult> places(String code, Set<String> names) {
        Stream<MatchResult> variables = FINAL_DECLARATION
                .matcher(code)
                .results()
                .flatMap(declaration -> DECLARATOR
                        .matcher(code)
                        .region(declaration.start(), declaration.end())
                        .results())
                .filter(variable -> names.contains(variable.group(1)));
        return Stream.concat(LABEL_OR_ANNOTATION.matcher(code).results(), variables);
    }

    /** Spaces replace the literals and comments, so that positions stay. */
    private static String code(String java) {
        return JavaScanner.regions(java).stream()
                .map(each ->
                        each.kind() == JavaScanner.Kind.CODE ? each.in(java) : " ".repeat(each.end() - each.start()))
                .collect(Collectors.joining());
    }
}
