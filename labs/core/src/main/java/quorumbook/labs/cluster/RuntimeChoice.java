package quorumbook.labs.cluster;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import quorumbook.labs.text.Texts;

/** What {@code --runtime} or {@code QUORUMBOOK_RUNTIME} asks for. */
public enum RuntimeChoice {
    /** Containers when an engine answers; processes if none does, while an image is missing, or once a pull or a start has failed. */
    AUTO,
    CONTAINERS,
    PROCESSES;

    /** The one called {@code auto}, {@code containers} or {@code processes}, if it is one of them. */
    public static Optional<RuntimeChoice> named(String word) {
        return Arrays.stream(values())
                .filter(choice -> choice.word().equals(word.trim().toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    /** As {@link #named}, or a sentence that says which there are. */
    public static RuntimeChoice of(String word) {
        return named(word)
                .orElseThrow(() -> new ClusterException(
                        Texts.of("There is no runtime '{0}'; there are auto, containers and processes.", word)));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
