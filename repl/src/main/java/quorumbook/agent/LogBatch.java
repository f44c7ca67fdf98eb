package quorumbook.agent;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries of a worker's log since its last batch.
 *
 * @param instance 0 for a program that has the JVM to itself
 * @param nanos when it was sent, on the clock of the entries
 * @param fetched whether it answers a request on {@link Channel#LOG}
 * @param requests all so far, or none
 */
public record LogBatch(
        int instance,
        long nanos,
        boolean fetched,
        long omitted,
        List<LogEntry> entries,
        List<SentRequest> requests,
        ClientActivity activity) {
    byte[] bytes() {
        return Message.of(Answer.VALUE, out -> {
            out.writeInt(instance);
            out.writeLong(nanos);
            out.writeBoolean(fetched);
            out.writeLong(omitted);
            out.writeInt(entries.size());
            for (LogEntry entry : entries) {
                entry.write(out);
            }
            activity.write(out);
            out.writeInt(requests.size());
            for (SentRequest request : requests) {
                request.write(out);
            }
        });
    }

    public static LogBatch read(byte[] payload) throws IOException {
        try (DataInputStream in = Message.open(payload)) {
            in.skipNBytes(1);
            int instance = in.readInt();
            long nanos = in.readLong();
            boolean fetched = in.readBoolean();
            long omitted = in.readLong();
            List<LogEntry> entries = readEntries(in);
            ClientActivity activity = ClientActivity.read(in);
            return new LogBatch(instance, nanos, fetched, omitted, entries, readRequests(in), activity);
        }
    }

    private static List<LogEntry> readEntries(DataInputStream in) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        for (int left = Text.count(in); left > 0; left--) {
            entries.add(LogEntry.read(in));
        }
        return entries;
    }

    private static List<SentRequest> readRequests(DataInputStream in) throws IOException {
        List<SentRequest> requests = new ArrayList<>();
        for (int left = Math.min(SentRequest.MAX_COUNT, Text.count(in)); left > 0; left--) {
            requests.add(SentRequest.read(in));
        }
        return requests;
    }
}
