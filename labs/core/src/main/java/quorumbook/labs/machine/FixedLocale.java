package quorumbook.labs.machine;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs every JVM in the same locale. In a Turkish locale Kafka would look up {@code CLASSİC}, and in an Arabic one {@code %d} gives other
 * digits.
 */
public final class FixedLocale {
    public static final List<String> OPTIONS = List.of(
            "-Dfile.encoding=UTF-8", "-Duser.language=en", "-Duser.country=US", "-Duser.script=", "-Duser.variant=");

    /** For a child process. The C library would otherwise translate texts such as "Address already in use", which Quorumbook matches. */
    public static final Map<String, String> ENVIRONMENT = Map.of("LANGUAGE", "C");

    private FixedLocale() {}

    /** Keeps the display locale, because it chooses the language of the lessons. */
    public static void applyToThisJvm() {
        Locale display = Locale.getDefault(Locale.Category.DISPLAY);
        Locale.setDefault(Locale.US);
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        Locale.setDefault(Locale.Category.DISPLAY, display);
    }
}
