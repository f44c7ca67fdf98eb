package quorumbook.repl.grading.intake;

/**
 * What a course site's download says about a learner's last upload.
 *
 * @param id the same in each download that has this upload, and for each member of a group. Canvas: the id of the last file. Moodle: the
 *     number in the upload's name. Blackboard: the user and the time. Gradescope: the folder's name. Otherwise empty.
 */
public record SiteUpload(String id, Arrival arrival) {
    public static final SiteUpload NONE = new SiteUpload("", Arrival.UNKNOWN);
}
