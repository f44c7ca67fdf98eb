package quorumbook.repl.workbook.command;

import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.LessonNavigator;
import quorumbook.repl.workbook.Workbook;

/** The commands without arguments that move through the course, restart an exercise or exit. */
final class NavigationCommands {
    private NavigationCommands() {}

    static Reply next(Workbook workbook) {
        Optional<Page> next = workbook.navigator().next();
        if (next.isEmpty()) {
            workbook.lesson().offer().set("/progress");
        }
        return Reply.done(next.or(() -> endOfCorePath(workbook))
                .orElse(Page.of(Span.good("That was the last lesson. /lessons shows which ones you have solved."))));
    }

    private static Optional<Page> endOfCorePath(Workbook workbook) {
        return workbook.navigator().followsCorePath() ? Optional.of(CoreCommand.ending(workbook)) : Optional.empty();
    }

    static Reply back(Workbook workbook) {
        LessonNavigator navigator = workbook.navigator();
        if (workbook.playground().isPresent()) {
            Page playgroundNotice = leavePlayground(workbook);
            return Reply.done(playgroundNotice.then(
                    navigator.hasOpenedLesson() ? workbook.lesson().page() : navigator.resume()));
        }
        return Reply.done(navigator
                .back()
                .orElse(Page.of(Span.plain("You are at the start of the course. Type /next to continue."))));
    }

    static Reply skip(Workbook workbook) {
        workbook.lesson().note("skipped", "");
        return Reply.done(workbook.navigator()
                .nextLesson()
                .or(() -> endOfCorePath(workbook))
                .orElse(Page.of(Span.plain("Skipped. That was the last lesson; /lessons shows them all."))));
    }

    static Reply reset(Workbook workbook) throws InterruptedException {
        if (workbook.playground().isPresent()) {
            Optional<Cluster> before = workbook.session().attemptIfReady().map(Attempt::cluster);
            workbook.playground().orElseThrow().reset();
            Cluster cluster = workbook.session().attempt().cluster();
            // Show the addresses again, because all but the standard ports are new.
            Page addresses = PlayCommand.addresses(workbook.session().attempt());
            if (before.isPresent() && !before.get().equals(cluster)) {
                addresses = addresses.then(Page.of(Span.warning(
                        "These are new servers. Restart any program that was connected to the old ones.")));
            }
            return Reply.done(Page.of(Span.good("A clean cluster.")).then(addresses));
        }
        workbook.navigator().reset();
        return Reply.done(Page.of(Span.good("The exercise starts again on a clean cluster, with the same values."))
                .then(workbook.lesson().earlierExamples().announcement()));
    }

    static Reply retry(Workbook workbook) throws InterruptedException {
        if (workbook.playground().isPresent()) {
            return reset(workbook);
        }
        return Reply.done(workbook.navigator()
                .retry()
                .then(Page.of(Span.good("The exercise starts again on a clean cluster, with new values."))));
    }

    static Reply exit(Workbook workbook) {
        String message = workbook.navigator().hasOpenedLesson()
                ? Message.of(
                        "Goodbye. Next time you continue at {0}.",
                        workbook.lesson().id())
                : "Goodbye.";
        return Reply.leave(Page.of(Span.plain(message)));
    }

    static Page leavePlayground(Workbook workbook) {
        if (workbook.playground().isEmpty()) {
            return Page.empty();
        }
        workbook.endPlayground();
        return Page.of(Span.faint("The playground's servers have ended."));
    }
}
