package quorumbook.repl.grading.imports;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import quorumbook.repl.grading.term.StateFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns version 1 of {@code imports.json} into version 2. */
final class ImportsMigration {
    private ImportsMigration() {}

    static void apply(JsonNode list, Path gradesFolder) {
        if (list.path("version").asInt(0) != 1) {
            return;
        }
        UnaryOperator<Path> relative = pathsFromThere(gradesFolder);
        int lastNumber = 0;
        for (JsonNode each : list.path("imports")) {
            lastNumber = Math.max(lastNumber, each.path("number").asInt(0));
            if (each.path("scope") instanceof ObjectNode scope && each.path("paths") instanceof ArrayNode paths) {
                // "earlier" had the exercises of earlier commands, which counted until they seemed to have a download
                // of their own.
                scope.put(
                        "isInDoubt",
                        !scope.path("assignments").isEmpty()
                                || !scope.path("earlier").isEmpty());
                scope.path("earlier").forEach(scope.withArrayProperty("exercises")::add);
                for (int i = 0; i < paths.size(); i++) {
                    paths.set(
                            i,
                            relative.apply(Path.of(paths.get(i).asString(""))).toString());
                }
            }
        }
        ((ObjectNode) list).put("version", 2).put("lastNumber", lastNumber);
    }

    /**
     * Version 1 has absolute paths, and the course may have been moved or copied since. {@code options.json} has both kinds of path for
     * the teacher's files, which shows where a folder around the grades folder was.
     */
    private static UnaryOperator<Path> pathsFromThere(Path gradesFolder) {
        for (JsonNode file : new StateFile<>("options.json", JsonNode.class)
                .read(gradesFolder).stream()
                        .flatMap(each -> each.path("files").valueStream())
                        .toList()) {
            String relative = file.path("relative").asString("");
            String tail = relative.replaceFirst("^(\\.\\./)+", "");
            String absolute = file.path("absolute").asString("").replace('\\', '/');
            if (!tail.equals(relative) && absolute.endsWith("/" + tail)) {
                Path then = Path.of(absolute.substring(0, absolute.length() - tail.length()));
                Path up = Path.of(relative.substring(0, relative.length() - tail.length()));
                return path -> path.startsWith(then) ? up.resolve(then.relativize(path)) : path;
            }
        }
        return path -> path;
    }
}
