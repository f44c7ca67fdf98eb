package quorumbook.repl.classroom.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.grading.batch.ClassScores;
import quorumbook.repl.grading.batch.LiveClass;
import quorumbook.repl.grading.batch.StoredAttempts;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.page.Page;

/** A class's folder in a run of {@code grade}. */
public record GradedClassroom(ClassRecords records) implements LiveClass {
    public static final Finder FINDER = new Finder() {
        @Override
        public Optional<Path> rootOf(Path given) throws IOException {
            return ClassRecords.rootOf(given);
        }

        @Override
        public LiveClass read(Path root, Function<Path, Optional<String>> keys, Consumer<String> remarks)
                throws IOException {
            ClassRecords records = ClassRecords.read(root, keys, remarks);
            records.rows().stream()
                    .filter(row -> row.removed() && !records.keys(row).isEmpty())
                    .forEach(row -> remarks.accept(
                            Message.of("{0} is removed from the class, and is not graded.", row.name())));
            return new GradedClassroom(records);
        }
    };

    @Override
    public List<Intake> withClassData(List<Intake> intakes) throws IOException {
        return records.withClassData(intakes);
    }

    @Override
    public Learners learners() {
        return records.learners();
    }

    @Override
    public Map<String, Identity> learnersWithoutWork() {
        return records.rowsWithoutWork().stream().collect(Collectors.toMap(ClassRow::key, ClassRow::identity));
    }

    @Override
    public Map<String, String> releasedMaxima(List<Assignment> assignments) {
        return assignments.stream()
                .flatMap(each -> records.feedback().released(each.name()).stream())
                .flatMap(learner -> learner.grades().exercises().stream())
                .collect(
                        Collectors.toMap(each -> each.id(), each -> each.grade().max(), (one, other) -> one));
    }

    @Override
    public Page release(ClassScores scores, StoredAttempts attempts, List<Assignment> released) throws IOException {
        return new GradeRelease(records, scores, attempts)
                .release(scores.request().term(), released);
    }
}
