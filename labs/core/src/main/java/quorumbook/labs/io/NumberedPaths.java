package quorumbook.labs.io;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;

/** Finds a name for a copy that must not replace an earlier copy. */
public final class NumberedPaths {
    private NumberedPaths() {}

    /** The path of the lowest number, from 1, at which nothing exists. */
    public static Path firstFree(IntFunction<Path> pathOf) {
        int number = 1;
        while (Files.exists(pathOf.apply(number))) {
            number++;
        }
        return pathOf.apply(number);
    }
}
