package quorumbook.repl.workbook.web;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.workbook.program.ProgramFile;
import tools.jackson.databind.json.JsonMapper;

/** Reads and answers the page's requests. */
final class Requests {
    private Requests() {}

    /** The value of a query parameter, or an empty string if it is missing. */
    static String parameter(Context request, String name) {
        return Objects.requireNonNullElse(request.queryParam(name), "");
    }

    /** The request's body. {@code tooLarge} is the error message for an oversized body, with {@code {0}} for the limit in KiB. */
    static String text(Context request, String tooLarge) throws IOException, Refusal {
        byte[] bytes = request.bodyInputStream().readNBytes(ProgramFile.MAX_BYTES + 1);
        if (bytes.length > ProgramFile.MAX_BYTES) {
            // Drain the body. Otherwise a browser that is still sending would report a broken connection instead of
            // this message.
            request.bodyInputStream().transferTo(OutputStream.nullOutputStream());
            throw new Refusal(HttpStatus.CONTENT_TOO_LARGE, Texts.of(tooLarge, ProgramFile.MAX_BYTES / 1024));
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static int cursor(Context request, String text) throws Refusal {
        String cursor = parameter(request, "cursor");
        if (!cursor.matches("\\d{1,9}") || Integer.parseInt(cursor) > text.length()) {
            throw new Refusal(HttpStatus.BAD_REQUEST, "The cursor is outside the text.");
        }
        return Integer.parseInt(cursor);
    }

    static void sendJson(Context request, Object answer) {
        request.contentType("application/json").result(JsonMapper.shared().writeValueAsBytes(answer));
    }

    static void sendText(Context request, String message) {
        request.contentType("text/plain; charset=utf-8")
                .result(Translator.current().text(message));
    }
}
