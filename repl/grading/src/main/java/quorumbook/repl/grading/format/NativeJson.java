package quorumbook.repl.grading.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.result.ResultJson;
import quorumbook.repl.grading.rubric.CheckPoints;
import quorumbook.repl.grading.rubric.Points;
import quorumbook.repl.grading.rubric.Scored;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes Quorumbook's own format, which includes each check's points: {@code LEARNER/TRACK.LESSON.json}. Its schema is
 * {@code quorumbook-result-1.schema.json}, and {@link ResultJson} reads it.
 */
final class NativeJson implements Format {
    private static final int LONGEST_TEXT = 65_536;

    @Override
    public String name() {
        return "json";
    }

    @Override
    public List<Path> write(Path folder, List<Scored> results) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Scored each : ResultOrder.sorted(results)) {
            Path file = folder.resolve(FileName.of(each.result().learner()))
                    .resolve(ResultOrder.nameOfExercise(each) + ".json");
            files.add(AtomicFiles.write(file, text(each)));
        }
        return files;
    }

    private static String text(Scored each) {
        ObjectNode tree = (ObjectNode) clean(JsonText.MAPPER.readTree(ResultJson.write(each.result())));
        tree.set("points", points(each.points()));
        if (!each.adjustment().text().isEmpty()) {
            ObjectNode adjustment =
                    JsonText.object().put("comment", each.adjustment().comment());
            each.adjustment().labels().forEach(adjustment.putArray("flags")::add);
            each.adjustment().notes().stream().map(Sentence::toString).forEach(adjustment.putArray("notes")::add);
            tree.set("adjustment", clean(adjustment));
        }
        return JsonText.write(tree);
    }

    private static JsonNode clean(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(property -> property.setValue(clean(property.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, clean(array.get(i)));
            }
        } else if (node.isString()) {
            return JsonText.MAPPER.getNodeFactory().stringNode(CleanText.block(node.asString(), LONGEST_TEXT));
        }
        return node;
    }

    private static ObjectNode points(Points points) {
        ObjectNode tree = JsonText.object();
        tree.put("earned", points.earned()).put("max", points.max()).put("open", points.open());
        points.capped().ifPresent(why -> tree.put("capped", why));
        ArrayNode checks = tree.putArray("checks");
        for (CheckPoints check : points.checks()) {
            checks.addObject()
                    .put("id", check.id())
                    .put("earned", check.earned())
                    .put("max", check.max())
                    .put("safety", check.safety())
                    .put("open", check.open());
        }
        tree.put("rest", points.rest());
        return tree;
    }
}
