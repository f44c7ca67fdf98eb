package quorumbook.repl.workbook.web;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Opens an address in the user's browser, without waiting for it. */
public final class BrowserLauncher {
    private BrowserLauncher() {}

    /** Whether there is a desktop on which {@link #open} can try. */
    public static boolean hasDesktop() {
        return command(System.getProperty("os.name"), System.getenv(), URI.create("about:blank"))
                .isPresent();
    }

    /** Returns false if there is no desktop, or no program to open addresses with. */
    public static boolean open(URI address) {
        Optional<List<String>> command = command(System.getProperty("os.name"), System.getenv(), address);
        if (command.isEmpty()) {
            return false;
        }
        try {
            // The browser belongs to the user, so it is not ended with the workbook.
            new ProcessBuilder(command.get())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .getOutputStream()
                    .close();
            return true;
        } catch (IOException e) {
            LoggerFactory.getLogger(BrowserLauncher.class).debug("no browser could be opened", e);
            return false;
        }
    }

    static Optional<List<String>> command(String system, Map<String, String> environment, URI address) {
        if (system.startsWith("Windows")) {
            return Optional.of(List.of("rundll32", "url.dll,FileProtocolHandler", address.toString()));
        }
        if (system.startsWith("Mac")) {
            return environment.containsKey("SSH_CONNECTION")
                    ? Optional.empty()
                    : Optional.of(List.of("open", address.toString()));
        }
        // Without a display xdg-open starts a text browser, which would compete for the terminal.
        boolean hasDisplay = Stream.of("DISPLAY", "WAYLAND_DISPLAY")
                .anyMatch(name -> !environment.getOrDefault(name, "").isEmpty());
        return hasDisplay ? Optional.of(List.of("xdg-open", address.toString())) : Optional.empty();
    }
}
