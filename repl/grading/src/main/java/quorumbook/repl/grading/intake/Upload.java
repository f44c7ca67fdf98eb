package quorumbook.repl.grading.intake;

/**
 * A file or folder in a course site's download, with the learner whom it belongs to.
 *
 * @param key the same for this learner in every download of the course
 * @param entry its name in the download, from which the first release derived the learner's key
 * @param replaced whether the download also has a later attempt
 */
record Upload(Identity identity, String key, String entry, Item item, SiteUpload sent, boolean replaced) {}
