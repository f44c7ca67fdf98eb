package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jline.nativ.JLineNativeLoader;

/** Stores a copy of JLine's native library, which JLine would otherwise unpack at every start. */
public final class NativeLibrary {
    private NativeLibrary() {}

    /** Copies the loaded library into that folder. {@code -Dlibrary.jline.path} lets JLine find it there. */
    public static void copyTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        Path draft = Files.createTempFile(folder, "library", ".draft");
        Files.copy(Path.of(JLineNativeLoader.getNativeLibraryPath()), draft, StandardCopyOption.REPLACE_EXISTING);
        Files.move(draft, folder.resolve(System.mapLibraryName("jlinenative")), StandardCopyOption.ATOMIC_MOVE);
    }
}
