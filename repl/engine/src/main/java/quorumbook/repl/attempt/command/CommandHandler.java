package quorumbook.repl.attempt.command;

import java.util.List;

/**
 * Runs one {@link Command}.
 *
 * @param <C> what it works on: a session, or the whole workbook
 */
@FunctionalInterface
public interface CommandHandler<C> {
    Reply run(C context, CommandArguments arguments) throws Exception;

    /** Completions for the argument that follows {@code before}. */
    default List<String> choices(C context, CommandArguments before) {
        return List.of();
    }
}
