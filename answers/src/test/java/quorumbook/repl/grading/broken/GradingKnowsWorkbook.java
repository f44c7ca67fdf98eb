package quorumbook.repl.grading.broken;

import quorumbook.repl.workbook.Workbook;

record GradingKnowsWorkbook(Workbook workbook) {}
