package quorumbook.repl.net.http;

import io.javalin.config.JavalinConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves style sheets and scripts from the program's jar. */
public final class Assets {
    private Assets() {}

    /** Serves the resources beside {@code owner} under their names, relative to the page. */
    public static void serve(JavalinConfig config, PageGuard guard, Class<?> owner, String... names) {
        for (String name : names) {
            byte[] content = read(owner, name);
            String type = (name.endsWith(".css") ? "text/css" : "text/javascript") + "; charset=utf-8";
            config.routes.get(
                    guard.path(name), request -> request.contentType(type).result(content));
        }
    }

    private static byte[] read(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return Objects.requireNonNull(in, name + " is missing from the build")
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
