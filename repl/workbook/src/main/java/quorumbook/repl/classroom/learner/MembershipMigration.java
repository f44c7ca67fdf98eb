package quorumbook.repl.classroom.learner;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns the {@code classes.json} of releases up to 1.12.0 into today's. */
final class MembershipMigration {
    private MembershipMigration() {}

    static void apply(ObjectNode file) {
        for (JsonNode each : file.path("classes")) {
            if (each instanceof ObjectNode membership && membership.has("outbox")) {
                migrate(membership);
            }
        }
    }

    private static void migrate(ObjectNode membership) {
        // The first releases stored nothing of the class's answer, and did not have "handedIn" either.
        boolean accepted = membership.hasNonNull("stored")
                || membership.hasNonNull("dueDates")
                || !membership.hasNonNull("handedIn");
        membership.put("accepted", accepted);
        moveOutbox(membership);
        if (!membership.hasNonNull("dueDates")) {
            membership.putArray("dueDates");
        }
        for (JsonNode each : membership.path("dueDates")) {
            if (each instanceof ObjectNode date) {
                date.put("extended", false).putObject("handedIn");
            }
        }
        if (membership.hasNonNull("handedIn")
                && membership.path("handedIn").isEmpty()
                && !membership.hasNonNull("stored")) {
            membership.putObject("stored");
        } else if (!membership.has("onlyIfNew")) {
            // Up to 1.9.0 a digest covered other lines, and such a file looks like one of 1.11.0.
            // The class sends the digests again.
            membership.remove("stored");
        }
    }

    private static void moveOutbox(ObjectNode membership) {
        ObjectNode unsent = membership.putObject("unsent");
        unsent.putArray("questions");
        ArrayNode handIns = unsent.putArray("handIns");
        membership
                .path("outbox")
                .forEachEntry((exercise, text) -> handIns.addObject()
                        .put("exercise", exercise)
                        .put(
                                "onlyIfNew",
                                membership
                                        .path("onlyIfNew")
                                        .valueStream()
                                        .anyMatch(each -> each.asString("").equals(exercise)))
                        .set("text", text));
    }
}
