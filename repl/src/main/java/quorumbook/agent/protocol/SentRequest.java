package quorumbook.agent.protocol;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request that a ZooKeeper client has queued.
 *
 * @param overlaps whether an earlier request for that path was still unanswered
 * @param caller the innermost frame of the learner's code
 */
public record SentRequest(int type, String path, boolean overlaps, Optional<StackTraceElement> caller) {
    public static final int MAX_COUNT = 2_000;

    void write(DataOutput out) throws IOException {
        out.writeInt(type);
        Wire.writeText(out, path);
        out.writeBoolean(overlaps);
        RemoteThrowable.write(out, caller.stream().toArray(StackTraceElement[]::new));
    }

    static SentRequest read(DataInput in) throws IOException {
        return new SentRequest(
                in.readInt(),
                Wire.readText(in),
                in.readBoolean(),
                Stream.of(RemoteThrowable.readStack(in)).findFirst());
    }
}
