package quorumbook.repl.attempt;

import quorumbook.repl.page.Page;
import quorumbook.labs.Report;

/** A report, and the lines that say how it differs from the check before. */
public record ComparedReport(Report report, Page progress) {}
