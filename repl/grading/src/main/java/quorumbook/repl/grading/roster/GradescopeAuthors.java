package quorumbook.repl.grading.roster;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Identity;

/** The authors of the one submission that an autograder grades. It has no roster, so it knows only what Gradescope says about them. */
public record GradescopeAuthors(List<Identity> authors) {
    /** Whether the teacher's text is an author's name, student id, email address, or login, which is the address up to the @. */
    public boolean include(String text) {
        return authors.stream()
                .anyMatch(author -> Spelling.rotations(author.name()).contains(Spelling.letters(text))
                        || Stream.of(author.id(), author.login(), author.login().replaceFirst("@.*", ""))
                                .filter(id -> !id.isEmpty())
                                .map(Spelling::id)
                                .anyMatch(Spelling.id(text)::equals));
    }
}
