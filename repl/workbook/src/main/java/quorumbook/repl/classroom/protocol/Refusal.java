package quorumbook.repl.classroom.protocol;

/** The response body for a refused request, if the workbook accepts {@link #MEDIA_TYPE}. Other clients get the reason as plain text. */
public record Refusal(String reason) implements Json.Translatable {
    /** Not {@code application/json}, which would make Javalin answer its own errors with another kind of object. */
    public static final String MEDIA_TYPE = "application/vnd.quorumbook.refusal+json";
}
