package quorumbook.repl.grading.roster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import quorumbook.repl.grading.intake.Identity;

/** Finds the students whom one submission could belong to. */
final class Lookup {
    private final Map<Field, Map<String, List<Student>>> index = new EnumMap<>(Field.class);

    private enum Field {
        KEY(student -> student.keys().stream().map(Spelling::id).toList()),
        CANVAS_ID(student -> ids(student.canvasId())),
        PARTICIPANT(student -> ids(student.participant())),
        NUMBER(student -> ids(student.number())),
        ACCOUNT(student -> ids(student.login(), student.email(), student.email().replaceFirst("@.*", ""))),
        NAME(student -> Spelling.rotations(student.name()));

        @SuppressWarnings("ImmutableEnumChecker") // a function without state
        private final Function<Student, Collection<String>> values;

        Field(Function<Student, Collection<String>> values) {
            this.values = values;
        }

        private static List<String> ids(String... ids) {
            return List.of(ids).stream()
                    .filter(id -> !id.isEmpty())
                    .map(Spelling::id)
                    .distinct()
                    .toList();
        }
    }

    /** What a match rests on. */
    enum Basis {
        ID,
        NAME
    }

    record Candidates(List<Student> students, Basis basis) {}

    Lookup(Roster roster) {
        for (Field field : Field.values()) {
            Map<String, List<Student>> students = new HashMap<>();
            for (Student student : roster.students()) {
                field.values
                        .apply(student)
                        .forEach(value -> students.computeIfAbsent(value, any -> new ArrayList<>())
                                .add(student));
            }
            index.put(field, students);
        }
    }

    /** The teacher's word comes first, then ids, then the name. */
    Candidates candidates(String key, Identity identity) {
        List<Student> assigned = byId(Field.KEY, key);
        List<Student> identified = assigned.isEmpty() ? identified(identity) : assigned;
        if (!identified.isEmpty()) {
            return new Candidates(identified, Basis.ID);
        }
        return new Candidates(
                find(Field.NAME, Spelling.letters(identity.name())).stream()
                        .filter(student -> !hasAnotherId(student, identity))
                        .toList(),
                Basis.NAME);
    }

    private List<Student> identified(Identity identity) {
        return switch (identity.site()) {
            case CANVAS -> byId(Field.CANVAS_ID, identity.id());
            case MOODLE -> byId(Field.PARTICIPANT, identity.id());
            case BLACKBOARD -> byId(Field.ACCOUNT, identity.login());
            case GRADESCOPE -> both(byId(Field.ACCOUNT, identity.login()), byId(Field.NUMBER, identity.id()));
            case NONE -> both(byId(Field.ACCOUNT, identity.name()), byId(Field.NUMBER, identity.name()));
        };
    }

    /** Such a student only has the same name. Moodle's numbers differ between assignments, so they exclude nobody. */
    private static boolean hasAnotherId(Student student, Identity identity) {
        return switch (identity.site()) {
            case CANVAS -> !identity.id().isEmpty() && !student.canvasId().isEmpty();
            case BLACKBOARD -> !identity.login().isEmpty() && !student.login().isEmpty();
            case GRADESCOPE ->
                !identity.id().isEmpty() && !student.number().isEmpty()
                        || !identity.login().isEmpty() && !student.email().isEmpty();
            case MOODLE, NONE -> false;
        };
    }

    private List<Student> byId(Field field, String id) {
        return find(field, Spelling.id(id));
    }

    private List<Student> find(Field field, String value) {
        return index.getOrDefault(field, Map.of()).getOrDefault(value, List.of());
    }

    private static List<Student> both(List<Student> some, List<Student> others) {
        return List.of(some, others).stream().flatMap(List::stream).distinct().toList();
    }
}
