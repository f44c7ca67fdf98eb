package quorumbook.repl.grading.queue;

import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.cluster.config.Versions;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;

/**
 * The version that a queue worker and a coordinator must share to reach the same verdicts. Both parts are valid in a topic's name.
 *
 * @param program the version of Quorumbook
 * @param course a digest of the exercises, their checks, the servers' versions, and the sources of a {@code --course}
 */
public record GraderVersion(String program, String course) {
    static final int DIGEST_LENGTH = 12;

    public static GraderVersion of(String program, CourseContent content) {
        StringBuilder course = new StringBuilder(Versions.built() + "\n"
                + content.customFolder().map(CourseFolder::digest).orElse("") + "\n");
        for (LessonId id : content.syllabus().lessons()) {
            content.lab(id)
                    .ifPresent(lab -> course.append(id)
                            .append(lab.checksWithExtended().stream()
                                    .map(check -> check.id() + ": " + check.claim())
                                    .toList())
                            .append('\n'));
        }
        return new GraderVersion(
                program.replaceAll("[^A-Za-z0-9.-]", ""),
                DigestUtils.sha256Hex(course.toString()).substring(0, DIGEST_LENGTH));
    }

    /** Why a worker with this version refuses the jobs of a run with the given version; empty if the worker accepts them. */
    public Optional<String> refusal(GraderVersion run) {
        if (!program.equals(run.program)) {
            return Optional.of("the worker has Quorumbook %s, and the run has %s. Install the same version on both."
                    .formatted(program, run.program));
        }
        return course.equals(run.course)
                ? Optional.empty()
                : Optional.of(
                        "the worker's course has the digest %s, and the run's has %s. Use the same installation and --course on both."
                                .formatted(course, run.course));
    }
}
