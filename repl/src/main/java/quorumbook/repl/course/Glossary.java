package quorumbook.repl.course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import quorumbook.lessons.LessonId;
import quorumbook.repl.i18n.Translator;

/** Short explanations of the exceptions and settings that people meet most. They are data, in {@code glossary.yaml}. */
public final class Glossary {
    /** A name with its package and outer class. */
    private static final Pattern WORD = Pattern.compile("\\w++(?:[.$]\\w++){0,20}");

    private static final Pattern ERROR_CODE = Pattern.compile("[A-Z]+(?:_[A-Z]+)+");
    private static final String EXCEPTION = "Exception";
    private static final List<Entry> ENTRIES = read();

    /**
     * @param terms names of exceptions, error codes and settings
     * @param messages parts of error messages that mean the same
     * @param english one paragraph of Markdown
     */
    public record Entry(List<String> terms, List<String> messages, LessonId lesson, String english) {
        public Entry {
            terms = List.copyOf(terms);
            messages = List.copyOf(messages);
        }

        public String text(Translator language) {
            return language.lookUp(english);
        }

        private Stream<String> termsFor(String name) {
            return terms.stream().filter(term -> key(term).equals(key(name)));
        }
    }

    private Glossary() {}

    /** In the order of the file: ZooKeeper, then Kafka. */
    public static List<Entry> entries() {
        return ENTRIES;
    }

    /** The entries for a name in any case, such as {@code nonode}, or for the names and messages in a pasted line. */
    public static List<Entry> search(String query) {
        Stream<String> names = words(query)
                // Among other words, "timeout" is not the name of an exception.
                .filter(word -> !word.matches("\\p{Alpha}\\p{Lower}*"))
                .map(Glossary::withoutPackage);
        return Stream.of(Stream.of(query, query.replaceFirst("=.*", "")), names, errorsIn(query).stream())
                .flatMap(each -> each)
                .flatMap(name -> ENTRIES.stream()
                        .filter(entry -> entry.termsFor(name).findAny().isPresent()))
                .distinct()
                .toList();
    }

    /** For each error in this output that has an entry, the term that finds it. An exception of the JDK needs its message. */
    public static List<String> errorsIn(String output) {
        List<String> names = words(output)
                .filter(word ->
                        word.endsWith(EXCEPTION) || ERROR_CODE.matcher(word).matches())
                .filter(word -> !word.startsWith("java."))
                .map(Glossary::withoutPackage)
                .toList();
        return ENTRIES.stream()
                .flatMap(entry -> Stream.concat(
                                names.stream().flatMap(entry::termsFor).filter(term -> !term.contains(".")),
                                entry.messages().stream()
                                        .filter(output::contains)
                                        .map(any -> entry.terms().get(0)))
                        .limit(1))
                .toList();
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    private static String withoutPackage(String word) {
        return word.toLowerCase(Locale.ROOT).endsWith("exception") ? word.replaceFirst(".*[.$]", "") : word;
    }

    /** The same for {@code NotEnoughReplicasException} and {@code NOT_ENOUGH_REPLICAS}. */
    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d]|exception$", "");
    }

    private static List<Entry> read() {
        try (InputStream in = Objects.requireNonNull(Glossary.class.getResourceAsStream("glossary.yaml"))) {
            List<?> entries = (List<?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in);
            return entries.stream().map(each -> entry((Map<?, ?>) each)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Entry entry(Map<?, ?> fields) {
        return new Entry(
                strings(fields, "terms"),
                strings(fields, "messages"),
                LessonId.of(String.valueOf(fields.get("lesson"))),
                String.valueOf(fields.get("text")));
    }

    private static List<String> strings(Map<?, ?> fields, String key) {
        return fields.get(key) instanceof List<?> values
                ? values.stream().map(String::valueOf).toList()
                : List.of();
    }
}
