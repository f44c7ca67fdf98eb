package quorumbook.labs.legacy;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.Note;

/**
 * The notes (named values in a history) of revision 1 of {@code zookeeper/lock}. A note's name that ends in a space is completed with a
 * subject, usually a worker's name.
 */
final class LockNotes {
    /** Stands for the lock's parent znode in a list of the znodes of its queue. */
    static final String LOCK_ZNODE = ".";

    static final int POLLING_REQUESTS = 50;

    /** The value of a note about the end of a call, if the call still runs. */
    static final String NOT_ENDED = "has not ended";

    static final String NOBODY = "nobody";

    static final Note<String> LOCK = Note.text("lock");
    static final Note<Long> WORKERS = Note.number("copies");

    // These notes name the worker that gets each fault.
    static final Note<String> LOSES_REPLY = Note.text("hears no answer");
    static final Note<String> LOSES_REQUEST = Note.text("is not heard");
    static final Note<String> LOSES_SESSION = Note.text("is cut off");
    static final Note<String> LOSES_ZNODE = Note.text("loses its znode");

    static final Note<QueueZnode> ZNODE = new Note<>(
            "znode of ",
            text -> new QueueZnode(text.startsWith("ephemeral "), text.substring(text.indexOf(' ') + 1)),
            znode -> (znode.ephemeral() ? "ephemeral " : "persistent ") + znode.name());
    static final Note<String> NO_ZNODE = Note.text("no znode of ");
    static final Note<String> NOT_NUMBERED = Note.text("no number of ");
    static final Note<String> NO_ZNODE_AFTER_LOST_REQUEST = Note.text("no znode after the lost request");
    static final Note<List<String>> ZNODES_AFTER_LOST_REPLY = znodes("znodes after the lost reply");
    static final Note<String> WAITS_FOR_ITSELF = Note.text("waits for itself");
    static final Note<String> LEFT_THE_QUEUE = Note.text("out of the queue");
    static final Note<Stuck> STUCK = new Note<>(
            "stuck",
            text -> new Stuck(text.split("; ", 2)[0], text.split("; ", 2)[1]),
            stuck -> stuck.expected() + "; " + stuck.actual());

    static final Note<List<String>> WATCHED_BY = znodes("watched by ");

    /** Recorded last in each observation of the watches, so it marks the end of that observation. */
    static final Note<Long> CHILD_WATCHES = Note.number("watches on children");

    /** The watch notifications after a lock release or a worker's death. That cause is the note's subject. */
    static final Note<Notifications> NOTIFIED = new Note<>(
            "told of ",
            text -> new Notifications(Long.parseLong(text.split(" ")[0]), Long.parseLong(text.split(" ")[1])),
            notifications -> notifications.deleted() + " " + notifications.children());

    /** The worker that polls although it has a watch, or {@link #NOBODY}. */
    static final Note<String> POLLER = Note.text("asks on and on");

    static final Note<String> TIME_TO_NOTICE = Note.text("time to notice the loss of a session");

    // These notes describe how calls ended.
    static final Note<String> END = Note.text("end of ");
    static final Note<String> END_AFTER_LOST_REPLY = Note.text("ended after the lost reply");
    static final Note<String> END_AFTER_LOST_SESSION = Note.text("ended after the loss of its session");
    static final Note<String> END_AFTER_LOST_ZNODE = Note.text("ended after the loss of its znode");

    /** How many watchers the server has notified of a deletion, and of changed children. */
    record Notifications(long deleted, long children) {}

    record QueueZnode(boolean ephemeral, String name) {}

    /** The reason why no worker acquired the lock, as the expected and the actual text of a failure. */
    record Stuck(String expected, String actual) {}

    private static final int DIGITS = 10;

    private LockNotes() {}

    /** A note for a list of znode names. A name may contain spaces but no slash, so each name is stored after a slash. */
    private static Note<List<String>> znodes(String name) {
        return new Note<>(
                name,
                text -> Stream.of(text.split(text.startsWith("/") ? "/" : " "))
                        .filter(each -> !each.isEmpty())
                        .toList(),
                names -> names.stream().map("/"::concat).collect(Collectors.joining()));
    }

    /** The number at the end of a sequential znode's name. */
    static OptionalLong sequence(String name) {
        return name.matches(".*\\d{" + DIGITS + "}")
                ? OptionalLong.of(Long.parseLong(name.substring(name.length() - DIGITS)))
                : OptionalLong.empty();
    }

    /** Shortens a sequential znode's name to its number, which is enough to identify the znode. */
    static String abbreviated(String znode) {
        return "…" + znode.substring(Math.max(0, znode.length() - DIGITS));
    }
}
