package quorumbook.repl.grading.intake;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The learners whose results are already in the output folder of the {@code grade} command. A key is the name that identifies a learner
 * there.
 *
 * @param keys the keys of the learners who have receipts, or are in an import
 */
public record KnownLearners(Set<String> keys, Learners learners) {
    public static final KnownLearners NONE = new KnownLearners(Set.of(), Learners.NONE);

    public KnownLearners {
        keys = Collections.unmodifiableSet(new TreeSet<>(keys));
    }

    boolean knows(String key) {
        return keys.contains(key);
    }

    /**
     * Returns the key that a learner of a course site already has, or a new key if the learner is not recognized.
     *
     * @param uploads the files of that one learner
     */
    String keyOf(List<Upload> uploads) {
        Identity identity = uploads.get(0).identity();
        String newKey = Names.key(uploads.get(0).key());
        if (knows(newKey)) {
            return newKey;
        }
        // A Moodle key has a number if several learners have the same name. Such a learner cannot be recognized in
        // another assignment.
        boolean hasAmbiguousName =
                identity.site() == Identity.Site.MOODLE && !uploads.get(0).key().equals(identity.name());
        List<String> sameUpload = uploads.stream()
                .map(upload -> Names.key(upload.entryName().replaceFirst("(?i)\\.zip$", "")))
                .filter(this::knows)
                .toList();
        List<String> samePerson = keys.stream()
                .filter(key -> !hasAmbiguousName && isSame(identity, learners.identity(key)))
                .toList();
        List<String> firstReleaseKeys = keys.stream()
                .filter(key -> !hasAmbiguousName && Downloads.wasKeyOf(identity, key))
                .toList();

        if (samePerson.size() == 1) {
            return samePerson.get(0);
        }
        if (!sameUpload.isEmpty()) {
            return sameUpload.get(0);
        }
        // Several keys with the same Moodle name may be different people. On other sites, the matching keys have the
        // same user id, so any key will do.
        boolean isUnambiguous = firstReleaseKeys.size() == 1
                || (!firstReleaseKeys.isEmpty() && identity.site() != Identity.Site.MOODLE);
        return isUnambiguous ? firstReleaseKeys.get(firstReleaseKeys.size() - 1) : newKey;
    }

    private static boolean isSame(Identity now, Identity before) {
        return now.site() == before.site()
                && switch (now.site()) {
                    case CANVAS -> !now.hidesName() && now.id().equals(before.id());
                    case MOODLE -> now.name().equals(before.name());
                    case BLACKBOARD, GRADESCOPE ->
                        !now.login().isEmpty() && now.login().equalsIgnoreCase(before.login());
                    case NONE, CLASSROOM -> false;
                };
    }
}
