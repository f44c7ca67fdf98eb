package quorumbook.answers;

import java.util.Optional;

/**
 * One thing that CI can choose to run on real servers.
 *
 * @param seconds an estimate of what it adds to a run on two cores
 * @param file where it is written, relative to the project
 * @param exercise set for an answer
 */
record LiveTest(Kind kind, String name, double seconds, String file, Optional<String> exercise) {
    enum Kind {
        /** An exercise's {@code answer.jsh}, without the extended check. */
        MODEL,
        /** Any other answer, likewise. */
        ANSWER,
        /** An answer together with its extended check. */
        EXTENDED,
        /** An integration test class. */
        PLATFORM,
        ATTACK,
        /** Some answers of one exercise, in the sandbox. */
        SANDBOX,
        /** The partial points of one programming exercise. */
        POINTS
    }
}
