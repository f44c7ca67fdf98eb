package quorumbook.repl.grading.intake;

/**
 * A file or folder in a course site's download, with the learner whom it belongs to.
 *
 * @param key identifies the learner, and is the same in every download of the course
 * @param entryName the item's name in the download, from which Quorumbook's first release derived the learner's key
 * @param replaced whether the download also has a later attempt by this learner
 */
record Upload(Identity identity, String key, String entryName, Item item, SiteUpload siteUpload, boolean replaced) {}
