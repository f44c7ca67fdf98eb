package quorumbook.labs.legacy;

import java.util.Locale;
import java.util.Optional;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.Note;

/** The counter znodes that a trial of revision 1 of the exercise {@code zookeeper/compare-and-set} used. */
enum CompareAndSetCounter {
    /** Several workers increment it at once. */
    RACE,
    /** The workers of {@link #RACE} increment this counter without version checks. Its lost updates prove that the workers did collide. */
    CONTROL,
    /** One worker increments it under faults. */
    LOSS;

    String path(Given given, Object trial) {
        return given.value("root") + "/" + name().toLowerCase(Locale.ROOT) + "-" + trial;
    }

    Note<Long> czxid() {
        return Note.number("czxid of " + name());
    }

    /** Empty if the data is not a number, or has more than 18 digits. */
    static Optional<Long> parseValue(String data) {
        return Optional.of(data).filter(text -> text.matches("-?[0-9]{1,18}")).map(Long::parseLong);
    }
}
