package quorumbook.repl.cli;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.repl.workbook.web.LivePage;

/** The options {@code --web} and {@code --port} of the commands that open the prompt. They may also stand before a sub-command. */
final class PageOption {
    @Option(names = "--web", description = "Also open the workbook in the browser, with the lesson beside an editor.")
    private boolean web;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The loopback port of --web. Default: QUORUMBOOK_PORT, or a free one.")
    private Optional<String> port = Optional.empty();

    boolean opensPage(CommandSpec spec) {
        return web || Quorumbook.pageOption(spec).web;
    }

    Optional<Integer> port(CommandSpec spec) {
        Optional<String> given = port.or(() -> Quorumbook.pageOption(spec).port);
        if (given.isPresent() && !opensPage(spec)) {
            throw Usage.wrong(spec, "--port is the port of the page, so it needs --web.");
        }
        try {
            return given.map(text -> LivePage.port("--port", text));
        } catch (IllegalArgumentException e) {
            throw Usage.wrong(spec, String.valueOf(e.getMessage()));
        }
    }
}
