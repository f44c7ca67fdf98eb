package quorumbook.repl.engine.jvm;

import java.io.IOException;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.sandbox.SandboxedJvm;

/** Where JVMs of ours are started: as processes of this user, or in sandboxes where a stranger's code does no harm. */
public interface Ground {
    /** As processes, whose code is trusted as the user is. */
    Ground PROCESSES = new ProcessGround();

    SandboxedJvm start(Launch launch) throws IOException;

    /** What is still taken from a JVM there. */
    Bounds bounds();

    /** Tells whether so much more may go on to servers, or come back: what counts is the traffic of all JVMs there together. */
    boolean lets(long traffic);

    /** Is told of a sandbox's limit that a JVM there has reached. Outside a sandbox the JVM goes on. */
    void noted(ResourceLimit limit);

    /** Is told that a JVM did not start there or was taken away, which is nobody's fault who would run in it. */
    void failed(String words);
}
