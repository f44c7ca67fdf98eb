package quorumbook.repl.grading.facts;

import java.util.List;
import java.util.Optional;

/** Something that points depend on. It has a value only if a site's file or the teacher has stated it. */
public sealed interface Fact<T> {
    record Known<T>(T stated) implements Fact<T> {}

    record Unknown<T>(Question asked) implements Fact<T> {}

    static <T> Fact<T> of(T value) {
        return new Known<>(value);
    }

    default Optional<T> value() {
        return this instanceof Known<T> known ? Optional.of(known.stated()) : Optional.empty();
    }

    /** The question that has to be answered first; empty if the fact is known. */
    default List<Question> questions() {
        return this instanceof Unknown<T> unknown ? List.of(unknown.asked()) : List.of();
    }

    default boolean is(T expected) {
        return value().equals(Optional.of(expected));
    }
}
