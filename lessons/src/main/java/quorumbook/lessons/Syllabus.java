package quorumbook.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The order of the lessons; {@code syllabus.yaml} is the only place where it is written.
 *
 * @param javaLevel the release of Java that submissions are graded with
 * @param showsAnswers whether {@code /answer} is on
 * @param lines the line of the file that lists each lesson
 * @param core the lessons of the short path through the course; empty if there is none
 * @param newer lessons that leave an abbreviation to the older lesson that had it
 */
public record Syllabus(
        List<Track> tracks,
        int javaLevel,
        boolean showsAnswers,
        Map<LessonId, Integer> lines,
        Set<LessonId> core,
        Set<LessonId> newer) {
    /** That of the sandbox's default image. */
    static final int USUAL_JAVA_LEVEL = 17;

    public Syllabus(List<Track> tracks) {
        this(tracks, USUAL_JAVA_LEVEL, true, Map.of(), Set.of(), Set.of());
    }

    /** The lessons on one subject. A track that names no chapters has a single one without a title. */
    public record Track(String name, String title, List<Chapter> chapters) {
        public Track {
            chapters = List.copyOf(chapters);
            if (chapters.stream().allMatch(chapter -> chapter.entries().isEmpty())) {
                throw new LessonException("track '" + name + "' has no lessons; list one or take the track out");
            }
        }

        public List<LessonId> lessons() {
            return chapters.stream()
                    .flatMap(chapter -> chapter.lessons().stream())
                    .toList();
        }
    }

    /** Consecutive lessons of a track. */
    public record Chapter(Optional<String> title, List<Entry> entries) {
        public Chapter {
            entries = List.copyOf(entries);
        }

        public List<LessonId> lessons() {
            return entries.stream().map(Entry::id).toList();
        }
    }

    /** A lesson as the syllabus lists it, with the author's estimates for a learner who has done the earlier ones. */
    public record Entry(LessonId id, Optional<Difficulty> difficulty, OptionalInt minutes) {}

    /** The name of the file in the folder of lessons. */
    public static final String FILE = "syllabus.yaml";

    public Syllabus {
        tracks = List.copyOf(tracks);
        lines = Map.copyOf(lines);
        core = Set.copyOf(core);
        newer = Set.copyOf(newer);
        if (tracks.isEmpty()) {
            throw new LessonException(FILE + " lists no lesson; list at least one");
        }
    }

    /** @throws LessonException naming file and line, if the syllabus is missing or broken */
    public static Syllabus in(Path folder) {
        return SyllabusReader.read(folder.resolve(FILE));
    }

    public int lineOf(LessonId id) {
        return lines.getOrDefault(id, 1);
    }

    /** All lessons in order. */
    public List<LessonId> lessons() {
        List<LessonId> lessons = new ArrayList<>();
        for (Track track : tracks) {
            lessons.addAll(track.lessons());
        }
        return List.copyOf(lessons);
    }

    /** Where one who has never been here begins. */
    public LessonId first() {
        return lessons().get(0);
    }

    /** Empty after the last lesson, and for one that is not listed. */
    public Optional<LessonId> next(LessonId id) {
        return at(lessons().indexOf(id), 1);
    }

    /** Empty before the first lesson, and for one that is not listed. */
    public Optional<LessonId> previous(LessonId id) {
        return at(lessons().indexOf(id), -1);
    }

    /** The lesson that was meant by {@code zookeeper/tree}, {@code tree} or a beginning that only one lesson has. */
    public Optional<LessonId> find(String text) {
        List<LessonId> lessons = lessons();
        for (LessonId id : lessons) {
            if (id.toString().equals(text) || id.name().equals(text)) {
                return Optional.of(id);
            }
        }
        List<LessonId> begun = lessons.stream()
                .filter(id -> id.toString().startsWith(text) || id.name().startsWith(text))
                .toList();
        List<LessonId> older = begun.stream().filter(id -> !newer.contains(id)).toList();
        List<LessonId> meant = older.isEmpty() ? begun : older;
        return meant.size() == 1 ? Optional.of(meant.get(0)) : Optional.empty();
    }

    /** What to type for that lesson: its name, or its full id if the name would find a lesson of another track. */
    public String shortName(LessonId id) {
        return find(id.name()).equals(Optional.of(id)) ? id.name() : id.toString();
    }

    /** The listed lessons whose names are most like the text, nearest first; for "did you mean". */
    public List<LessonId> nearest(String text) {
        return Nearest.of(text, lessons().stream().map(LessonId::toString).toList()).stream()
                .map(LessonId::of)
                .toList();
    }

    private Optional<LessonId> at(int index, int step) {
        List<LessonId> lessons = lessons();
        boolean there = index >= 0 && index + step >= 0 && index + step < lessons.size();
        return there ? Optional.of(lessons.get(index + step)) : Optional.empty();
    }
}
