package quorumbook.repl.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code completion}: prints a completion script for a shell. */
@Command(
        name = "completion",
        description = "Write a completion script for your shell.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "bash, zsh:  source <(./quorumbook completion bash)",
            "fish:       ./quorumbook completion fish | source"
        })
final class CompletionCli implements Callable<Integer> {
    /** The supported shells. The constants are lower case because they are the argument's values. */
    enum Shell {
        bash,
        zsh,
        fish
    }

    @Parameters(index = "0", paramLabel = "bash|zsh|fish", description = "Which shell.")
    private Shell shell = Shell.bash;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        CommandLine root = spec.root().commandLine();
        PrintWriter out = root.getOut();
        // zsh can use the script for bash.
        out.print(shell == Shell.fish ? FishCompletion.of(root) : AutoComplete.bash("quorumbook", root));
        out.flush();
        return 0;
    }
}
