package quorumbook.repl.cli.terminal.editor;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.utils.OSUtils;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Screen.EditResult;

/**
 * The user's own editor. As in git, a shell reads the command, so it may have arguments and quotes.
 *
 * @param variable the environment variable that has the command
 */
public record ExternalEditor(String variable, String command) {
    private static final String TERMINAL_EDITORS = "vi|n?vim|nano|pico|emacs|micro|joe|mcedit|kak|hx|mg|ne";
    private static final String VS_CODE = "code|code-insiders|codium|cursor";
    private static final Pattern WAIT_OPTION = Pattern.compile("\\s(?:-w|--wait)\\b");

    /** If the command exits sooner, the editor is probably still open: no user opens and closes an editor so fast. */
    private static final Duration MIN_EDIT_TIME = Duration.ofSeconds(2);

    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    /** The editor in {@code VISUAL}, or else {@code EDITOR}. {@code VISUAL} is ignored if the terminal has no full-screen mode. */
    public static Optional<ExternalEditor> of(Map<String, String> environment) {
        return ("dumb".equals(environment.get("TERM")) ? Stream.of("EDITOR") : Stream.of("VISUAL", "EDITOR"))
                .map(name -> new ExternalEditor(
                        name, environment.getOrDefault(name, "").strip()))
                .filter(editor -> !editor.command().isEmpty())
                .findFirst();
    }

    /** Runs the command on this process's terminal, and waits for it. Empty if the editor did not start. */
    public Optional<EditResult> edit(Path file, int line, Consumer<String> showMessage) throws IOException {
        if (!program().matches(TERMINAL_EDITORS) && !returnsAtOnce()) {
            showMessage.accept(Texts.of("Waiting for {0} to close the file.", command));
        }
        List<Object> before = version(file);
        Instant start = Instant.now();
        int status = run(commandLine(file.toAbsolutePath(), Math.max(1, line)));
        if (Files.exists(file) && !version(file).equals(before)) {
            return Optional.of(EditResult.SAVED);
        }
        boolean returnedAtOnce =
                returnsAtOnce() || (!waitsUntilClosed() && Instant.now().isBefore(start.plus(MIN_EDIT_TIME)));
        if (status == 0) {
            return Optional.of(returnedAtOnce ? EditResult.STILL_OPEN : EditResult.NOT_SAVED);
        }
        if (status > NOT_FOUND) {
            // A signal ended the editor, usually Ctrl-C.
            return Optional.of(EditResult.NOT_SAVED);
        }
        showMessage.accept(Texts.of(
                "Your editor ({0}) ended with exit code {1}. The environment variable {2} selects it.",
                command, status, variable));
        return returnedAtOnce || status >= NOT_EXECUTABLE ? Optional.empty() : Optional.of(EditResult.NOT_SAVED);
    }

    private boolean waitsUntilClosed() {
        return program().matches(TERMINAL_EDITORS)
                || WAIT_OPTION.matcher(command).find();
    }

    private boolean returnsAtOnce() {
        return program().matches(VS_CODE + "|subl|zed") && !waitsUntilClosed();
    }

    /** A value that changes when the file is saved. It includes the content, because some file systems have coarse timestamps. */
    private static List<Object> version(Path file) throws IOException {
        return List.of(Files.getLastModifiedTime(file), ByteBuffer.wrap(Files.readAllBytes(file)));
    }

    private static int run(List<String> commandLine) throws IOException {
        Process process = new ProcessBuilder(commandLine).inheritIO().start();
        // Not interruptible: the editor has the terminal, and may have unsaved text.
        return process.onExit().join().exitValue();
    }

    private List<String> commandLine(Path file, int line) {
        List<String> words = new ArrayList<>();
        if (isPath()) {
            words.add(command);
        } else if (OSUtils.IS_WINDOWS) {
            return List.of(
                    "cmd", "/s", "/c", '"' + command + " \"" + String.join("\" \"", arguments(file, line)) + "\"\"");
        } else {
            words.addAll(List.of("/bin/sh", "-c", command + " \"$@\"", variable));
        }
        words.addAll(arguments(file, line));
        return words;
    }

    /** The arguments that open the file at the line. An unknown editor gets no line number, which it might mistake for a second file. */
    List<String> arguments(Path file, int line) {
        String program = program();
        if (program.matches(TERMINAL_EDITORS + "|[gm]vim|emacsclient|gedit")) {
            return List.of("+" + line, file.toString());
        }
        if (program.matches(VS_CODE)) {
            return List.of("--goto", file + ":" + line);
        }
        if (program.matches("idea|idea64|kate")) {
            return List.of("--line", Integer.toString(line), file.toString());
        }
        return List.of(program.matches("subl|zed") ? file + ":" + line : file.toString());
    }

    /** Whether the whole command is the path of a program. Such a path may contain spaces without quotes. */
    private boolean isPath() {
        File path = new File(command);
        return path.isAbsolute() && path.isFile() && path.canExecute();
    }

    /** The name of the editor's program, in lower case and without its folder and extension. */
    private String program() {
        String path = isPath() ? command : command.replaceFirst("(?s)^(?:([\"'])(.*?)\\1|((?:\\\\ |\\S)+)).*", "$2$3");
        return path.replaceAll(".*[/\\\\]|\\.\\w+$", "").toLowerCase(Locale.ROOT);
    }
}
