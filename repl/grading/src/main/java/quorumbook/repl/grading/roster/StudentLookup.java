package quorumbook.repl.grading.roster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import quorumbook.repl.grading.intake.Identity;

/** Finds the students on a roster to whom one submission could belong. */
final class StudentLookup {
    /** A shorter number in a file's name may be that of the assignment. */
    private static final int MIN_ID_LENGTH = 4;

    private final Map<Field, Map<String, List<Student>>> index = new EnumMap<>(Field.class);

    private enum Field {
        KEY(student -> student.keys().stream().map(Spelling::id).toList()),
        CANVAS_ID(student -> ids(student.canvasId())),
        PARTICIPANT(student -> ids(student.participant())),
        NUMBER(student -> ids(student.number())),
        ACCOUNT(student -> ids(student.login(), student.email(), student.email().replaceFirst("@.*", ""))),
        NAME(student -> Spelling.rotations(student.name())),
        ASCII_OF_NAME(student ->
                Spelling.asciiPart(student.name()).map(Spelling::rotations).orElse(Set.of()));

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

    /** Whether a match is based on an id, or only on a name. */
    enum MatchedBy {
        ID,
        NAME
    }

    record Candidates(List<Student> students, MatchedBy matchedBy) {}

    StudentLookup(Roster roster) {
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

    /** Tries the submission keys that the teacher has written into the roster first, then the ids, and then the name. */
    Candidates candidates(String key, Identity identity) {
        List<Student> assigned = byId(Field.KEY, key);
        if (!assigned.isEmpty()) {
            return new Candidates(assigned, MatchedBy.ID);
        }
        // In a classroom a learner can type another student's id, so an id is no stronger evidence than a name.
        MatchedBy byId = identity.site() == Identity.Site.CLASSROOM ? MatchedBy.NAME : MatchedBy.ID;
        List<Student> idMatches = idMatches(identity);
        if (!idMatches.isEmpty()) {
            return new Candidates(idMatches, byId);
        }
        List<Student> nameMatches = byName(identity.name()).stream()
                .filter(student -> !hasAnotherId(student, identity))
                .toList();
        return nameMatches.isEmpty() && !identity.site().isCourseSite()
                ? new Candidates(byIdAndName(identity.name()), byId)
                : new Candidates(nameMatches, MatchedBy.NAME);
    }

    /**
     * The students with that name. In a wrong encoding, Zoé can read as ZoÚ, whose letters are those of Zou. So the students whose names
     * differ from it only outside ASCII are candidates too, and the teacher decides.
     */
    private List<Student> byName(String name) {
        List<Student> named = find(Field.NAME, Spelling.letters(name));
        List<Student> ifGarbled = Spelling.asciiPart(name)
                .map(ascii -> find(Field.ASCII_OF_NAME, Spelling.letters(ascii)))
                .orElse(List.of());
        return named.isEmpty() || ifGarbled.containsAll(named) ? named : union(named, ifGarbled);
    }

    /**
     * Finds the students of repositories that are named {@code PREFIX-USERNAME}. A prefix counts if a user name follows it in several keys.
     * The shortest prefix wins, because a user name may have hyphens.
     */
    Map<String, Student> ownersOfClones(Collection<String> keys) {
        Map<String, Map<String, Student>> byPrefix = new TreeMap<>();
        for (String key : keys) {
            for (int end = key.indexOf('-'); end >= 0; end = key.indexOf('-', end + 1)) {
                List<Student> students = byId(Field.ACCOUNT, key.substring(end + 1));
                if (students.size() == 1) {
                    byPrefix.computeIfAbsent(key.substring(0, end), any -> new HashMap<>())
                            .put(key, students.get(0));
                }
            }
        }
        Map<String, Student> owners = new HashMap<>();
        byPrefix.values().stream()
                .filter(clones -> clones.size() > 1)
                .forEach(clones -> clones.forEach(owners::putIfAbsent));
        return owners;
    }

    /**
     * Searches a text such as {@code Berg_Mia_20230420_hw2} for a student number and a name. Returns the number's student if the two agree,
     * and all matches if they disagree. A name alone matches nobody, and a number alone matches only a student without a name.
     */
    private List<Student> byIdAndName(String text) {
        List<String> parts = Spelling.parts(text);
        List<List<Student>> names = mentions(parts, joinedParts -> find(Field.NAME, joinedParts));
        List<Student> nameMatches = names.stream().flatMap(List::stream).toList();
        List<Student> numberMatches = mentions(
                        parts,
                        joinedParts -> byId(Field.NUMBER, joinedParts).stream()
                                .filter(student ->
                                        joinedParts.length() >= MIN_ID_LENGTH || nameMatches.equals(List.of(student)))
                                .toList())
                .stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
        if (numberMatches.isEmpty() || nameMatches.isEmpty()) {
            return numberMatches.stream()
                    .filter(student -> student.name().isEmpty())
                    .toList();
        }
        return names.stream().allMatch(studentsWithName -> studentsWithName.containsAll(numberMatches))
                ? numberMatches
                : union(numberMatches, nameMatches);
    }

    /** The students that each sequence of adjacent parts matches. The longest sequence wins, so 张三丰 does not match 张三. */
    private static List<List<Student>> mentions(List<String> parts, Function<String, List<Student>> find) {
        List<List<Student>> mentions = new ArrayList<>();
        int covered = 0;
        for (int from = 0; from < parts.size(); from++) {
            for (int to = parts.size(); from >= covered && to > from; to--) {
                List<Student> found = find.apply(String.join("", parts.subList(from, to)));
                if (!found.isEmpty()) {
                    mentions.add(found);
                    covered = to;
                }
            }
        }
        return mentions;
    }

    private List<Student> idMatches(Identity identity) {
        return switch (identity.site()) {
            case CANVAS -> byId(Field.CANVAS_ID, identity.id());
            case MOODLE ->
                byId(Field.PARTICIPANT, identity.id()).stream()
                        .filter(student -> student.mayBeAuthorOf(identity)
                                || student.label().equals(identity.name()))
                        .toList();
            case BLACKBOARD -> byId(Field.ACCOUNT, identity.login());
            case GRADESCOPE -> union(byId(Field.ACCOUNT, identity.login()), byId(Field.NUMBER, identity.id()));
            case NONE, CLASSROOM -> union(byId(Field.ACCOUNT, identity.name()), byId(Field.NUMBER, identity.name()));
        };
    }

    /** Whether a student with the same name has a different id. Moodle's numbers differ between assignments, so they prove nothing. */
    private static boolean hasAnotherId(Student student, Identity identity) {
        return switch (identity.site()) {
            case CANVAS -> !identity.id().isEmpty() && !student.canvasId().isEmpty();
            case BLACKBOARD -> !identity.login().isEmpty() && !student.login().isEmpty();
            case GRADESCOPE ->
                !identity.id().isEmpty() && !student.number().isEmpty()
                        || !identity.login().isEmpty() && !student.email().isEmpty();
            case MOODLE, NONE, CLASSROOM -> false;
        };
    }

    private List<Student> byId(Field field, String id) {
        return find(field, Spelling.id(id));
    }

    private List<Student> find(Field field, String value) {
        return index.getOrDefault(field, Map.of()).getOrDefault(value, List.of());
    }

    private static List<Student> union(List<Student> some, List<Student> others) {
        return List.of(some, others).stream().flatMap(List::stream).distinct().toList();
    }
}
