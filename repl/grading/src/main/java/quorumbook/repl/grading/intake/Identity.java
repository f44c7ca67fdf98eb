package quorumbook.repl.grading.intake;

/**
 * Who a learner is, according to the submission. An unknown value is an empty string. All values are untrusted, and control characters are
 * replaced.
 *
 * @param name as the learner's folder or the site gives it; Canvas gives only the last and the first name, joined and in lower case
 * @param id Canvas: the user id. Moodle: the participant number, which differs between assignments. Gradescope: the student id.
 * @param login Blackboard: the user name. Gradescope: the email address.
 */
public record Identity(String name, Site site, String id, String login) {
    /** What Moodle calls a student while marking is anonymous. */
    public static final String PARTICIPANT = "Participant";

    /** The site from which the submission was downloaded. */
    public enum Site {
        NONE,
        MOODLE,
        CANVAS,
        BLACKBOARD,
        GRADESCOPE,
        /** Quorumbook's classroom server, where the learner has typed the name or the teacher has corrected it. */
        CLASSROOM;

        public boolean isCourseSite() {
            return this != NONE && this != CLASSROOM;
        }
    }

    public Identity {
        name = Names.printable(name);
        id = Names.printable(id);
        login = Names.printable(login);
    }

    /** A learner who is known only by the name of their folder or archive. */
    public static Identity named(String name) {
        return new Identity(name, Site.NONE, "", "");
    }

    /** Whether the site grades anonymously. */
    public boolean hidesName() {
        return site == Site.MOODLE
                ? name.matches(PARTICIPANT + "|Teilnehmer.{0,4}")
                : site == Site.CANVAS && id.isEmpty();
    }

    /** The name in a form that is safe as a file name. It identifies the learner in the results. */
    public String key() {
        return Names.key(name);
    }

    /** Like {@link #key}, but with the id appended, to distinguish learners who have the same name. */
    public String numberedKey() {
        return Names.key(name + "_" + id);
    }
}
