package quorumbook.repl.classroom.view;

import java.util.Map;
import java.util.function.Function;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/** @param dueDates returns each row's due time and hand-ins for an assignment, by the row's id */
public record Schedule(Term term, Function<Assignment, Map<Integer, DueDate>> dueDates) {}
