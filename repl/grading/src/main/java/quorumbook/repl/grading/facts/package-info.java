/** What points depend on is either known or a question for the teacher. The module's README has the rule. */
@NullMarked
package quorumbook.repl.grading.facts;

import org.jspecify.annotations.NullMarked;
