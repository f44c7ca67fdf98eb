package quorumbook.repl.attempt;

import quorumbook.labs.Report;
import quorumbook.repl.page.Page;

/** A report, and the lines that say how it differs from the check before. */
public record ComparedReport(Report report, Page progress) {}
