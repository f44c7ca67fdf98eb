package quorumbook.repl.attempt;

import java.util.List;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.repl.page.Page;

/** A report, and the lines that say how it differs from the check before. */
public record ComparedReport(Report report, Page progress, List<Event.Predicted> wrongAnswers) {}
