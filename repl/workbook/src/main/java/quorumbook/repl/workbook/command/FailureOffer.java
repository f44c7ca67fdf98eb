package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.web.LastFailure;

/** Builds the line below a failed check that offers the page with the failing case's steps. */
final class FailureOffer {
    /** The command that opens the live page. After a failure, that page shows the failing case. */
    static final String COMMAND = "/web";

    private FailureOffer() {}

    /** Builds the offer; empty if the last check has no failure page. Without a desktop, writes that page to a file. */
    static Page make(Workbook workbook, boolean hasDesktop) {
        Optional<FailurePage> failure = LastFailure.build(workbook.session());
        if (failure.isEmpty()) {
            return Page.empty();
        }
        if (hasDesktop && !workbook.screen().isInputFromLivePage()) {
            workbook.lesson().offer().set(COMMAND);
            return Page.of(Span.strong("Press Enter to step through the failing case in your browser."));
        }
        workbook.openProgram().ifPresent(any -> workbook.lesson().offer().set("/edit"));
        if (workbook.screen().isInputFromLivePage()) {
            return Page.empty();
        }
        try {
            Path file = AtomicFiles.write(workbook.failureFile(), failure.get().document());
            // Print verbatim, because line wrapping would break the URL.
            return Page.builder()
                    .verbatim(Tone.PLAIN, Message.of("See every step: {0}", file.toUri()))
                    .build();
        } catch (IOException | RuntimeException e) {
            // The verdict can still be shown without this page.
            LoggerFactory.getLogger(FailureOffer.class).warn("The page of a failing case was not written.", e);
            return Page.empty();
        }
    }
}
