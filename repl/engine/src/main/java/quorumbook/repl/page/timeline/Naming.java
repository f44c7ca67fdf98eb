package quorumbook.repl.page.timeline;

/**
 * The HTML ids and the accessible name of one timeline, on a page that may have several.
 *
 * @param prefix the prefix of its ids; empty if the page has no other timeline
 * @param what the name of the timeline for screen readers, such as "The attempt"
 */
public record Naming(String prefix, String what) {
    String id(String name) {
        return prefix + name;
    }

    /** The id of a moment's row in the picture. */
    public String mark(Moment moment) {
        return id("p" + moment.number());
    }

    /** The id of a moment's row in the table. */
    public String row(Moment moment) {
        return id("m" + moment.number());
    }
}
