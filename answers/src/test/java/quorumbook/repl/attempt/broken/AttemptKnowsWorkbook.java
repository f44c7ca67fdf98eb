package quorumbook.repl.attempt.broken;

import quorumbook.repl.workbook.broken.WorkbookKnowsAttempt;

public record AttemptKnowsWorkbook(WorkbookKnowsAttempt workbook) {}
