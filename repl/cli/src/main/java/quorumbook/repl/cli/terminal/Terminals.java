package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.exec.ExecTerminalProvider;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalExt;
import org.jline.terminal.spi.TerminalProvider;
import org.jline.utils.InfoCmp;
import org.jline.utils.OSUtils;
import org.slf4j.LoggerFactory;
import quorumbook.repl.page.look.DisplayMode;

/** Opens the terminal in which this process was started, and determines its capabilities. */
final class Terminals {
    /** Maps terminal types for which JLine has no terminfo entry to equivalent types that have an entry. */
    private static final Map<String, String> SAME_CAPABILITIES =
            Map.of("tmux", "screen", "tmux-256color", "screen-256color");

    /**
     * JLine's log would overwrite the prompt, so it is turned off. This reference keeps the logger and its level from being
     * garbage-collected.
     */
    private static final Logger JLINE = Logger.getLogger("org.jline");

    private Terminals() {}

    /** Empty if standard input or standard output is not a terminal, or if JLine cannot open the terminal. */
    static Optional<Terminal> open(Map<String, String> environment) {
        JLINE.setLevel(Level.OFF);
        try {
            TerminalProvider provider = provider();
            if (!provider.isSystemStream(SystemStream.Input) || !provider.isSystemStream(SystemStream.Output)) {
                return Optional.empty();
            }
            // Otherwise JLine reports one Ctrl-C twice, as a signal and as a key.
            System.setProperty(TerminalBuilder.PROP_SOFTWARE_SIGNALS, "false");
            // JLine's dumb terminal does not support signals. So open an ANSI terminal instead, and never send it
            // escape sequences.
            String wanted = isDumb(environment) ? "ansi" : knownType(environment.getOrDefault("TERM", ""));
            return Optional.of(open(provider, wanted));
        } catch (IOException | IllegalStateException | LinkageError e) {
            LoggerFactory.getLogger(Terminals.class).warn("no line editing here: {}", e.toString());
            return Optional.empty();
        }
    }

    /** Returns the type to use. A type without a terminfo entry becomes xterm: it is usually new, and new terminals emulate xterm. */
    static String knownType(String type) {
        // Try the built-in entries first. Otherwise JLine runs infocmp, which takes a fifth of the startup time.
        String capabilities = InfoCmp.getDefaultInfoCmp(SAME_CAPABILITIES.getOrDefault(type, type));
        if (capabilities != null) {
            return register(type, capabilities);
        }
        try {
            if (!type.isEmpty() && InfoCmp.getInfoCmp(type) != null) {
                return register(type, InfoCmp.getInfoCmp(type));
            }
        } catch (IOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(Terminals.class).debug("There is no terminfo for {}.", type, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return knownType("xterm-256color");
    }

    /** Registers the capabilities without smkx. With smkx, JLine would make the number pad send escape sequences in place of digits. */
    private static String register(String type, String capabilities) {
        InfoCmp.setLoadedInfoCmp(type, capabilities.replaceAll("\\bsmkx=[^,]*,", ""));
        return type;
    }

    private static Terminal open(TerminalProvider provider, String type) throws IOException {
        TerminalBuilder builder = TerminalBuilder.builder();
        if (!OSUtils.IS_WINDOWS) {
            // Outside Windows, JLine assumes UTF-8 or follows the JDK's streams, which are ASCII without a locale.
            Charset encoding = encoding(System.getProperty("native.encoding", ""));
            builder.encoding(encoding).stdinEncoding(encoding).stdoutEncoding(encoding);
        }
        return builder.system(true)
                .systemOutput(TerminalBuilder.SystemOutput.SysOut)
                .provider(provider.name())
                .nativeSignals(true)
                // Grapheme detection queries the terminal at startup, and reading the reply may consume keys that were
                // typed ahead.
                .graphemeCluster(false)
                .dumb(false)
                .type(type)
                .build();
    }

    /**
     * The locale's encoding, or UTF-8 if that is ASCII. ASCII usually means that no locale is set, and the terminal most likely uses UTF-8.
     */
    static Charset encoding(String localeEncoding) {
        try {
            Charset encoding = Charset.forName(localeEncoding);
            return encoding.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : encoding;
        } catch (IllegalArgumentException e) {
            return StandardCharsets.UTF_8;
        }
    }

    /** The fast JNI provider, or the provider that runs stty if the native library cannot be unpacked and loaded. */
    static TerminalProvider provider() {
        try {
            return new JniTerminalProvider();
        } catch (RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(Terminals.class).warn("JLine's native library cannot be used", e);
            return new ExecTerminalProvider();
        }
    }

    /** The display options that the user's environment variables and this terminal allow. */
    static DisplayMode displayMode(Terminal terminal, Map<String, String> environment) {
        DisplayMode displayMode = DisplayMode.of(environment, DisplayMode.Output.TERMINAL);
        boolean usesStty = terminal instanceof TerminalExt found
                && found.getProvider() != null
                && "exec".equals(found.getProvider().name());
        // With stty, each query of the window's size starts a process, which is too slow for a status line that is
        // redrawn constantly.
        return usesStty
                ? new DisplayMode(displayMode.colours(), displayMode.symbols(), DisplayMode.Redrawing.APPEND_ONLY)
                : displayMode;
    }

    /** Whether the terminal can only append text. */
    static boolean isDumb(Map<String, String> environment) {
        return "dumb".equals(environment.get("TERM"));
    }
}
