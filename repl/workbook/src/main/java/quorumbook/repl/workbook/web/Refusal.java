package quorumbook.repl.workbook.web;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;

/** Rejects an HTTP request of the live page, with a message that the page shows. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    private final HttpStatus status;

    Refusal(HttpStatus status, String message) {
        super(message);
        this.status = status;
    }

    void sendTo(Context request) {
        Requests.sendText(request.status(status), String.valueOf(getMessage()));
    }
}
