package quorumbook.repl.classroom.protocol;

/**
 * A request to join the class.
 *
 * @param token chosen by the workbook, so that a retry after a lost response does not create a second membership
 */
public record JoinRequest(String name, String token) {}
