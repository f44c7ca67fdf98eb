package quorumbook.repl.grading.roster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes a person in a later run. A person's key (their name in the results) can change when they first hand in, or when their roster
 * row is corrected.
 */
public final class StableIds {
    private final Map<String, List<Person>> owners = new HashMap<>();

    public StableIds(People people) {
        people.all()
                .forEach(person -> all(person)
                        .forEach(id -> owners.computeIfAbsent(id, any -> new ArrayList<>())
                                .add(person)));
    }

    /** The ids to store for a person: submission keys, and digests of the name and ids. Ids that several people share are omitted. */
    public List<String> of(Person person) {
        return all(person).filter(this::isUnique).toList();
    }

    public Optional<Person> find(List<String> stored) {
        return stored.stream()
                .filter(this::isUnique)
                .flatMap(id -> owners.getOrDefault(id, List.of()).stream())
                .findFirst();
    }

    private boolean isUnique(String id) {
        return owners.getOrDefault(id, List.of()).size() == 1;
    }

    private static Stream<String> all(Person person) {
        Stream<String> onRoster = person.student().stream()
                .flatMap(each -> Stream.of(RosterHistory.digests(each).split(" ")));
        return Stream.concat(person.keys().stream(), onRoster).distinct();
    }
}
