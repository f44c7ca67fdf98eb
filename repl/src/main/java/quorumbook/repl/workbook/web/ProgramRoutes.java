package quorumbook.repl.workbook.web;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.PageGuard;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LearnerProgram;
import quorumbook.repl.workbook.program.ProgramFile;
import quorumbook.repl.workbook.program.ProgramFile.Saved;
import quorumbook.repl.workbook.program.Starter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the page's editor: loading and saving a program, and the compiler's answers about its text. A request names an exercise and
 * never a path. None of this goes through the prompt, so it also works during a check.
 */
record ProgramRoutes(Workbook workbook) {
    record Loaded(String name, String path, String text, String version, int line) {}

    record Problem(int from, int to, String message, String advice, String severity) {}

    @FunctionalInterface
    private interface Route {
        /** Returns what is sent as JSON. */
        Object answer(Context request, LearnerProgram program) throws IOException, Refusal;
    }

    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;
        private final HttpStatus status;

        Refusal(HttpStatus status, String message) {
            super(message);
            this.status = status;
        }
    }

    void addTo(JavalinConfig config, PageGuard guard) {
        config.routes.get(guard.path("program"), handler((request, program) -> load(program.file())));
        config.routes.post(guard.path("program"), handler(ProgramRoutes::save));
        config.routes.post(guard.path("errors"), handler(ProgramRoutes::errors));
        config.routes.post(guard.path("completions"), handler((request, program) -> {
            String text = text(request);
            return program.compiler().complete(text, cursor(request, text), program.helpers());
        }));
        config.routes.post(guard.path("signatures"), handler((request, program) -> {
            String text = text(request);
            return program.compiler().explain(text, cursor(request, text), program.helpers());
        }));
    }

    private Handler handler(Route route) {
        return request -> {
            try {
                LearnerProgram program = workbook.book().syllabus().lessons().stream()
                        .filter(id -> id.toString().equals(request.queryParam("lesson")))
                        .findFirst()
                        .flatMap(workbook.programs()::of)
                        .orElseThrow(() -> new Refusal(HttpStatus.NOT_FOUND, "There is no such programming exercise."));
                byte[] json = JsonMapper.shared().writeValueAsBytes(route.answer(request, program));
                request.contentType("application/json").result(json);
            } catch (Refusal refusal) {
                request.status(refusal.status)
                        .contentType("text/plain; charset=utf-8")
                        .result(Translator.current().text(String.valueOf(refusal.getMessage())));
            }
        };
    }

    private static Object load(ProgramFile file) throws Refusal {
        try {
            Saved saved = file.read();
            return new Loaded(
                    file.name(),
                    file.path().toString(),
                    saved.text(),
                    saved.version(),
                    Starter.lineToEdit(saved.text()));
        } catch (IOException e) {
            throw new Refusal(HttpStatus.INTERNAL_SERVER_ERROR, SavedText.unreadable(file.path(), e));
        }
    }

    /** After a conflict, the parameter {@code keep} says which text wins. The other one is kept as a copy. */
    private static Object save(Context request, LearnerProgram program) throws Refusal {
        ProgramFile file = program.file();
        try {
            String text = text(request);
            // Refuses what could not be read back, such as pasted RTF.
            SavedText.of(text.getBytes(StandardCharsets.UTF_8));
            Saved current = file.read();
            if ("file".equals(request.queryParam("keep"))) {
                // No file has this version, so the page loads the file next.
                return Map.of("version", "", "message", keepCopy(file, text));
            }
            boolean overwrites = "mine".equals(request.queryParam("keep"));
            String message = overwrites ? keepCopy(file, current.text()) : "";
            // An equal text is no conflict: the page repeats a save whose reply was lost.
            String base = overwrites || current.text().equals(text)
                    ? current.version()
                    : String.valueOf(request.queryParam("version"));
            Saved saved = file.save(text, base)
                    .orElseThrow(
                            () -> new Refusal(
                                    HttpStatus.CONFLICT,
                                    "Another tab or editor has changed the file. Choose which text to continue with. The other one is kept as a copy."));
            return Map.of("version", saved.version(), "message", message);
        } catch (IOException e) {
            throw new Refusal(
                    HttpStatus.INSUFFICIENT_STORAGE,
                    Texts.of(
                            "{0} cannot be saved ({1}). Your text stays in this page, which keeps trying.",
                            file.path(), Submission.why(e)));
        }
    }

    private static String keepCopy(ProgramFile file, String text) throws IOException {
        return Translator.current().text(Texts.of("The other text is kept in {0}.", file.keepCopy(text)));
    }

    private static Object errors(Context request, LearnerProgram program) throws IOException, Refusal {
        Translator translator = Translator.current();
        String text = text(request);
        List<CompileProblem> errors = program.errors(text);
        return (errors.isEmpty() ? program.warnings(text) : errors)
                .stream()
                        .map(problem -> new Problem(
                                problem.from(),
                                problem.to(),
                                translator.value(problem.summary()),
                                translator.value(problem.advice()),
                                problem.isError() ? "error" : "warning"))
                        .toList();
    }

    private static String text(Context request) throws IOException, Refusal {
        byte[] bytes = request.bodyInputStream().readNBytes(ProgramFile.MAX_BYTES + 1);
        if (bytes.length > ProgramFile.MAX_BYTES) {
            // A browser that is still sending would report a broken connection, and not this message.
            request.bodyInputStream().transferTo(OutputStream.nullOutputStream());
            throw new Refusal(
                    HttpStatus.CONTENT_TOO_LARGE,
                    Texts.of(
                            "A program may have at most {0} KiB. Your text is not saved until it is shorter.",
                            ProgramFile.MAX_BYTES / 1024));
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static int cursor(Context request, String text) throws Refusal {
        String cursor = String.valueOf(request.queryParam("cursor"));
        if (!cursor.matches("\\d{1,9}") || Integer.parseInt(cursor) > text.length()) {
            throw new Refusal(HttpStatus.BAD_REQUEST, "The cursor is outside the text.");
        }
        return Integer.parseInt(cursor);
    }
}
