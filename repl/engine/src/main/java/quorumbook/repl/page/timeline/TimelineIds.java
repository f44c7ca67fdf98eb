package quorumbook.repl.page.timeline;

/**
 * The HTML ids and the accessible name of one timeline, on a page that may have several timelines.
 *
 * @param prefix the prefix of the timeline's ids; empty if the page has no other timeline
 * @param accessibleName the name of the timeline for screen readers, such as "The attempt"
 */
public record TimelineIds(String prefix, String accessibleName) {
    String id(String name) {
        return prefix + name;
    }

    /** The id of a timeline entry's row in the picture. */
    public String pictureRowId(Moment moment) {
        return id("p" + moment.number());
    }

    /** The id of a timeline entry's row in the table. */
    public String tableRowId(Moment moment) {
        return id("m" + moment.number());
    }
}
