package quorumbook.repl.workbook.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers what was sent to one browser, so that an update can leave out the parts that have not changed. Not thread-safe. */
public final class SentParts {
    private Map<String, Object> previous = Map.of();
    private Map<String, Object> current = new HashMap<>();

    SentParts nextUpdate() {
        previous = current;
        current = new HashMap<>();
        return this;
    }

    /** Records {@code model}, all the data that the HTML element {@code id} shows, and returns whether the last update had the same. */
    public boolean isUnchanged(String id, Object... model) {
        current.put(id, List.of(model));
        return List.of(model).equals(previous.get(id));
    }
}
