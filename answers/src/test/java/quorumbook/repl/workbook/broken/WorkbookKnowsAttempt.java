package quorumbook.repl.workbook.broken;

import quorumbook.repl.attempt.broken.AttemptKnowsWorkbook;

public record WorkbookKnowsAttempt(AttemptKnowsWorkbook attempt) {}
