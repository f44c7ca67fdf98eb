package quorumbook.repl.cli;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.grading.batch.GradeOptions;
import quorumbook.repl.grading.batch.GradeRun;
import quorumbook.repl.grading.batch.LiveClass;
import quorumbook.repl.grading.batch.MarkingServer;
import quorumbook.repl.grading.batch.StoredAttempts;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The terminal's side of {@code grade --web}: runs the marking server, and prints its address and warnings. */
record GradeMarking(GradeRun run, GradeOptions options, StoredAttempts attempts, ProgressScreen screen) {
    /** Serves the marking page until the process receives a signal. */
    void serve(GradeRun.Finished finished) throws IOException, InterruptedException {
        MarkingServer server = StepProgress.during(
                screen, "starting the web server", step -> new MarkingServer(run, options, finished, attempts.store()));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "quorumbook-marking"));
        screen.stream(
                Screen.Stream.OUT,
                "\nOpen this address to mark the class, and press Ctrl-C here when you are done:\n" + server.address()
                        + "\n");
        new CountDownLatch(1).await();
    }

    private void stop(MarkingServer server) {
        screen.show(Page.of(Span.plain("Updating the pages and gradebooks ...")));
        server.close();
        server.warnings().forEach(warning -> screen.show(Page.of(Span.warning(warning))));
        if (server.warnings().isEmpty()) {
            screen.show(Page.of(Span.good(Message.of(
                    "The files in {0} have all your marks.", run.request().out()))));
        }
        server.describeChangedExports().forEach(line -> screen.show(Page.of(Span.warning(line))));
        try {
            for (LiveClass classroom : run.input().classes()) {
                // With an empty list this releases nothing. It only warns if the grades that learners see are outdated.
                screen.show(classroom.release(server.scores(), attempts, List.of()));
            }
        } catch (IOException e) {
            Unexpected.log("The released grades could not be read.", e);
        }
    }
}
