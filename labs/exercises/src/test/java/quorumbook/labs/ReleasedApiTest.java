package quorumbook.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Courses are compiled against this API. A line leaves the listing only with an upgrade step in the changelog. */
class ReleasedApiTest {
    private static final Path LABS = Path.of(System.getProperty("quorumbook.home"), "labs");

    public interface Before {
        void kept();

        void changed(List<String> names);
    }

    public interface After {
        default void kept() {}

        default void changed(List<Integer> numbers) {}

        void required();
    }

    @Test
    void nothingThatWasReleasedIsBroken() throws Exception {
        List<String> released = Files.readAllLines(LABS.resolve("exercises/src/test/resources/released-api.txt"));

        assertThat(released).contains("Lab" + ApiListing.EXTENSIBLE, "kit.Walk: is kit.Walk");
        assertThat(breaks(released, ApiListing.ofModules(LABS))).isEmpty();
    }

    @Test
    void aChangedSignatureAndANewAbstractMethodAreBreaks() {
        List<String> before = ApiListing.of(Before.class).stream()
                .map(line -> line.replace("Before", "After"))
                .toList();

        assertThat(breaks(before, ApiListing.of(After.class)))
                .containsOnly(
                        "removed: ReleasedApiTest$After: void changed(java.util.List<String>)",
                        "added: ReleasedApiTest$After: must implement required()");
    }

    @Test
    void aNewTypeIsFrozenOnlyIfItIsDeclaredStable() {
        List<String> forAuthors =
                List.of("kit.Case: is kit.Case", "kit.Case: kit.Walk$Step step()", "kit.Walk$Step: is kit.Walk$Step");
        List<String> internal = List.of("kit.Pool: is kit.Pool", "kit.Case: void runIn(java.util.List<kit.Pool>)");

        assertThat(ApiListing.frozen(
                        Stream.concat(forAuthors.stream(), internal.stream()).toList(),
                        List.of("kit.Case: is kit.Case"),
                        Set.of("kit.Case", "kit.Walk$Step")))
                .isEqualTo(forAuthors);
    }

    @Test
    void aReleasedTypeStaysOnlyIfAStableTypeNeedsIt() {
        List<String> needed =
                List.of("kit.Case: kit.Walk walk()", "kit.Walk: kit.Step step()", "kit.Step: is kit.Step");
        List<String> released = Stream.concat(needed.stream(), Stream.of("kit.Pool: kit.Case next()"))
                .toList();

        assertThat(ApiListing.frozen(released, released, Set.of("kit.Case"))).isEqualTo(needed);
    }

    private static List<String> breaks(Collection<String> released, Collection<String> current) {
        Stream<String> removed = released.stream()
                .filter(line -> !line.contains(ApiListing.MUST_IMPLEMENT) && !current.contains(line))
                .map(line -> "removed: " + line);
        Stream<String> added = current.stream()
                .filter(line -> line.contains(ApiListing.MUST_IMPLEMENT) && !released.contains(line))
                .filter(line -> released.contains(line.substring(0, line.indexOf(':')) + ApiListing.EXTENSIBLE))
                .map(line -> "added: " + line);
        return Stream.concat(removed, added).toList();
    }
}
