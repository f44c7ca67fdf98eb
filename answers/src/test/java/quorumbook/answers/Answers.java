package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.prove.Answer;
import quorumbook.repl.grading.prove.AnswerFolder;
import quorumbook.repl.grading.prove.Recordings;

/** The project's answers, and those that {@code -Dlab} and {@code -Danswers} select. */
final class Answers {
    static final Path HOME =
            Path.of(System.getProperty("quorumbook.home")).toAbsolutePath().normalize();
    static final Path FOLDER = HOME.resolve("answers");
    static final Book BOOK = Book.in(HOME);
    static final Recordings RECORDINGS = Recordings.of(Optional.empty());

    private Answers() {}

    static List<Answer> of(Lab lab) {
        return new AnswerFolder(FOLDER, BOOK).answers(lab);
    }

    static List<Answer> right(Lab lab) {
        return of(lab).stream().filter(Answer::isRight).toList();
    }

    static List<Answer> wrong(Lab lab) {
        return of(lab).stream().filter(answer -> answer.caughtBy().isPresent()).toList();
    }

    static List<Answer> all() {
        return Catalogue.labs().stream().flatMap(lab -> of(lab).stream()).toList();
    }

    /** @param ids such as {@code zookeeper/tree/answer} */
    static List<Answer> withIds(List<String> ids) {
        List<Answer> found =
                all().stream().filter(answer -> ids.contains(answer.id())).toList();
        assertThat(found).extracting(Answer::id).containsAll(ids);
        return found;
    }

    /** The exercises of {@code -Dlab=one,another}, or all. */
    static List<Lab> selectedLabs() {
        return labs(System.getProperty("lab", ""));
    }

    /** Refuses an unknown name, because a proof of nothing would pass. */
    static List<Lab> labs(String names) {
        if (names.isBlank()) {
            return Catalogue.labs();
        }
        List<String> only = List.of(names.split(","));
        assertThat(Catalogue.labs())
                .as("%s names exercises of the catalogue", names)
                .extracting(lab -> lab.id().toString())
                .containsAll(only);
        return Catalogue.labs().stream()
                .filter(lab -> only.contains(lab.id().toString()))
                .toList();
    }

    /** The exercise's answers of {@code -Danswers=one,another}, or all. */
    static List<Answer> selected(Lab lab) {
        List<String> only = List.of(System.getProperty("answers", "").split(","));
        return of(lab).stream()
                .filter(answer -> only.contains("") || only.contains(answer.name()))
                .toList();
    }
}
