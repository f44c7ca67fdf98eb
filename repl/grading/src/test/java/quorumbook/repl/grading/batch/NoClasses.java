package quorumbook.repl.grading.batch;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** For tests of folders and downloads, in a module that has no classroom. */
final class NoClasses implements LiveClass.Finder {
    @Override
    public Optional<Path> rootOf(Path given) {
        return Optional.empty();
    }

    @Override
    public LiveClass read(Path root, Function<Path, Optional<String>> keys, Consumer<String> remarks) {
        throw new AssertionError(root + " is no class.");
    }
}
