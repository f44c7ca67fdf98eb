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
import org.apache.kafka.common.protocol.Errors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import quorumbook.lessons.LessonId;
import quorumbook.repl.i18n.Translator;

/** Short explanations of the exceptions and settings that people meet most. They are data, as are the other names of subjects. */
public final class Glossary {
    /** A name with its package and outer class. */
    private static final Pattern WORD = Pattern.compile("\\w++(?:[.$]\\w++){0,20}");

    private static final Pattern ERROR_CODE = Pattern.compile("[A-Z]+(?:_[A-Z]+)+");
    private static final String SUBJECT_LABEL = "Search words for: ";
    private static final String EXCEPTION = "Exception";
    private static final List<Entry> ENTRIES =
            read("glossary.yaml").map(Glossary::entry).toList();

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

        /** The terms without case, punctuation and "Exception". */
        public List<String> keys() {
            return terms.stream().map(Glossary::key).toList();
        }

        private Stream<String> termsFor(String name) {
            return terms.stream().filter(term -> key(term).equals(key(name)));
        }
    }

    /**
     * A row of {@code synonyms.yaml}.
     *
     * @param english the names, separated by commas
     */
    public record Subject(String english, List<LessonId> lessons, boolean isIgnored) {
        /** What is translated. A name alone would share its translation with a lesson that has the same word. */
        public String source() {
            return SUBJECT_LABEL + english;
        }

        /** In English and in that language. */
        public List<String> names(Translator language) {
            return Stream.of((english + "," + language.lookUp(source()).replace(SUBJECT_LABEL, "")).split("[,，、]"))
                    .map(String::strip)
                    .distinct()
                    .toList();
        }
    }

    private Glossary() {}

    /** In the order of the file: ZooKeeper, then Kafka. */
    public static List<Entry> entries() {
        return ENTRIES;
    }

    public static List<Subject> subjects() {
        return read("synonyms.yaml")
                .map(fields -> new Subject(
                        String.valueOf(fields.get("names")),
                        strings(fields, "lessons").stream().map(LessonId::of).toList(),
                        fields.containsKey("ignored")))
                .toList();
    }

    /** The entries for a name in any case, such as {@code nonode}, or for the names and messages in a pasted line. */
    public static List<Entry> search(String query) {
        // Among other words, "timeout" is not the name of an exception.
        Stream<String> names = words(query).filter(word -> !word.matches("[A-Za-z][a-z]*"));
        Stream<Entry> named = Stream.concat(
                        Stream.of(query.replaceFirst("=.*", "")), names.map(Glossary::withoutPackage))
                .map(Glossary::key)
                .flatMap(key -> ENTRIES.stream().filter(entry -> entry.keys().contains(key)));
        Stream<Entry> quoted = ENTRIES.stream()
                .filter(entry -> entry.messages().stream()
                        .anyMatch(message -> lowerCase(query).contains(lowerCase(message))));
        return Stream.concat(named, quoted).distinct().toList();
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
        return lowerCase(word).endsWith("exception") ? word.replaceFirst(".*[.$]", "") : word;
    }

    /** The same for {@code NotEnoughReplicasException} and {@code NOT_ENOUGH_REPLICAS}. */
    private static String key(String name) {
        return lowerCase(name).replaceAll("[^a-z0-9]", "").replaceFirst("exception$", "");
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static Stream<Map<?, ?>> read(String file) {
        try (InputStream in = Objects.requireNonNull(Glossary.class.getResourceAsStream(file))) {
            List<?> entries = (List<?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in);
            return entries.stream().map(each -> (Map<?, ?>) each);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Entry entry(Map<?, ?> fields) {
        List<String> terms = strings(fields, "terms");
        Stream<String> ofKafka = Stream.of(Errors.values())
                .filter(error -> error != Errors.NONE
                        && terms.contains(error.exception().getClass().getSimpleName()))
                .flatMap(error -> Stream.of(error.name(), error.message().replaceFirst("\\.$", "")));
        return new Entry(
                terms,
                Stream.concat(strings(fields, "messages").stream(), ofKafka).toList(),
                LessonId.of(String.valueOf(fields.get("lesson"))),
                String.valueOf(fields.get("text")));
    }

    private static List<String> strings(Map<?, ?> fields, String key) {
        return fields.get(key) instanceof List<?> values
                ? values.stream().map(String::valueOf).toList()
                : List.of();
    }
}
