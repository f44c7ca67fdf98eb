package quorumbook.repl.classroom.protocol;

/** The response body for a refused request, if the workbook accepts {@link #MEDIA_TYPE}. Other clients get the reason as plain text. */
public record Refusal(String reason) implements Json.Translatable {
    /** Not {@code application/json}: if a client accepts that type, Javalin sends its own errors as JSON objects of a different form. */
    public static final String MEDIA_TYPE = "application/vnd.quorumbook.refusal+json";
}
