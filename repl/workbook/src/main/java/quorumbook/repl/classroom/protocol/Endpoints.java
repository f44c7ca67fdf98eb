package quorumbook.repl.classroom.protocol;

/**
 * The paths of the learners' endpoint. Each request has a bearer token: the join code for {@link #JOIN}, and the learner's token
 * otherwise. No path names a learner, so a request can only concern its sender. Each path begins with the version of the protocol, and a
 * class serves only its own.
 */
public final class Endpoints {
    /** POST a {@link JoinRequest}; returns a {@link Welcome}. */
    public static final String JOIN = "/v2/join";

    /** GET returns a {@link Welcome}; DELETE leaves the class. */
    public static final String MEMBERSHIP = "/v2/membership";

    /** POST a {@link ProgressUpdate}. */
    public static final String PROGRESS = "/v2/progress";

    /** PUT a {@link HelpRequest} to raise the hand; DELETE lowers it. */
    public static final String HAND = "/v2/hand";

    /** PUT the text of a submission, with the exercise's id appended to the path. */
    public static final String SUBMISSIONS = "/v2/submissions/";

    /**
     * A query parameter of {@link #SUBMISSIONS}, for work that has not passed its checks. With it, the server refuses the submission if it
     * already has different work for that exercise.
     */
    public static final String ONLY_IF_NEW = "only-if-new";

    /**
     * A query parameter of {@link #SUBMISSIONS}: the seconds since the learner first sent this text. It is a duration, so that it does not
     * matter if the two computers' clocks differ.
     */
    public static final String WAITED = "waited";

    /** GET with {@code ?after=ID} returns an {@link Inbox}, as a long poll. */
    public static final String INBOX = "/v2/inbox";

    /** GET returns the sender's {@link Feedback}. */
    public static final String FEEDBACK = "/v2/feedback";

    /** All paths of the protocol before this one. The class answers them by telling the learner to update. */
    public static final String OUTDATED = "/v1/*";

    private Endpoints() {}
}
