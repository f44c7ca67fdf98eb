package quorumbook.repl.workbook.web;

/** How old an observation of the cluster is, as text for the live page. */
public record Age(String text, boolean stale) {}
