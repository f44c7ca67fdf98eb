package quorumbook.repl.workbook.web;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import quorumbook.repl.input.ShellWords;
import quorumbook.repl.net.http.Templates;

/**
 * Opens an address in the user's browser, without waiting for it. Other users can read a command line, so the browser gets the name
 * of a file that only this user can read, and the file redirects to the address.
 */
public final class BrowserLauncher {
    private static final String WSL = "WSL_DISTRO_NAME";

    private final String osName;
    private final Map<String, String> environment;
    private Optional<Path> redirect = Optional.empty();

    BrowserLauncher() {
        this(System.getProperty("os.name"), System.getenv());
    }

    BrowserLauncher(String osName, Map<String, String> environment) {
        this.osName = osName;
        this.environment = environment;
    }

    /** Whether there is a program that {@link #open} can try. */
    public static boolean hasDesktop() {
        return !new BrowserLauncher().programs().isEmpty();
    }

    /** Returns false if no program could be started. */
    synchronized boolean open(URI address) {
        deleteRedirect();
        try {
            // On POSIX systems a temporary file is created with mode 0600.
            Path file = Files.createTempFile(folder(), "quorumbook-open-", ".html");
            file.toFile().deleteOnExit();
            redirect = Optional.of(file);
            Files.writeString(file, Templates.render("web/redirect.jte", address.toString()));
            if (commands(file).stream().anyMatch(BrowserLauncher::start)) {
                return true;
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(BrowserLauncher.class).warn("The file for the browser was not written.", e);
        }
        deleteRedirect();
        return false;
    }

    synchronized void deleteRedirect() {
        redirect = redirect.filter(file -> !file.toFile().delete());
    }

    /**
     * The folder for the redirect file. On Linux it is the home folder, because a browser that is installed as a Snap package, as on
     * Ubuntu, has its own /tmp and cannot read hidden folders.
     */
    private Path folder() {
        Path home = Path.of(environment.getOrDefault("HOME", ""));
        return osName.equals("Linux") && home.isAbsolute() && Files.isWritable(home)
                ? home
                : Path.of(System.getProperty("java.io.tmpdir"));
    }

    private static boolean start(List<String> command) {
        try {
            // The browser belongs to the user, so it keeps running when the workbook exits.
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .getOutputStream()
                    .close();
            return true;
        } catch (IOException e) {
            LoggerFactory.getLogger(BrowserLauncher.class).debug("A browser could not be started.", e);
            return false;
        }
    }

    /** The command lines that open the file, in the order in which they are tried. */
    List<List<String>> commands(Path file) {
        return programs().stream()
                .map(words -> {
                    String target = isSet(WSL) && words.get(0).endsWith(".exe")
                            ? "\\\\wsl$\\" + environment.get(WSL)
                                    + file.toString().replace('/', '\\')
                            : file.toUri().toString();
                    return words.stream().anyMatch(word -> word.contains("%s"))
                            ? words.stream()
                                    .map(word -> word.replace("%s", target))
                                    .toList()
                            : Stream.concat(words.stream(), Stream.of(target)).toList();
                })
                .toList();
    }

    private List<List<String>> programs() {
        // In a remote editor, the browser command runs on another computer, which cannot read the file.
        boolean isRemote = Stream.of("VSCODE_IPC_HOOK_CLI", "REMOTE_CONTAINERS", "CODESPACES")
                .anyMatch(this::isSet);
        if (isRemote && !isSet(WSL)) {
            return List.of();
        }
        Stream<String> configuredBrowsers = isRemote
                ? Stream.empty()
                : Stream.of(environment.getOrDefault("BROWSER", "").split(File.pathSeparator));
        return Stream.concat(configuredBrowsers, defaults())
                .map(BrowserLauncher::words)
                .filter(words -> !words.isEmpty())
                .toList();
    }

    /** Splits a command into words. The path of an existing file stays whole, because it may have unquoted spaces ("Program Files"). */
    private static List<String> words(String command) {
        try {
            return new File(command).isFile() ? List.of(command) : ShellWords.of(command);
        } catch (IllegalArgumentException unbalancedQuotes) {
            return List.of(command);
        }
    }

    private Stream<String> defaults() {
        if (osName.startsWith("Windows")) {
            return Stream.of("rundll32 url.dll,FileProtocolHandler");
        }
        if (osName.startsWith("Mac")) {
            return isSet("SSH_CONNECTION") ? Stream.empty() : Stream.of("open");
        }
        if (isSet(WSL)) {
            return Stream.of("explorer.exe", "/mnt/c/Windows/explorer.exe", "wslview");
        }
        // Without a display xdg-open starts a text browser, which would compete for the terminal.
        return isSet("DISPLAY") || isSet("WAYLAND_DISPLAY") ? Stream.of("xdg-open") : Stream.empty();
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isEmpty();
    }
}
