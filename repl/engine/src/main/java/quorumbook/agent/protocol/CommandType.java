package quorumbook.agent.protocol;

/** The first byte of a command. */
public enum CommandType {
    /** Define classes: a count, then name and bytes of each. */
    LOAD,
    /** Call a static method without parameters: class, method. */
    INVOKE,
    /** Read a static field: class, field. */
    VALUE,
    /** Run a main class: its name, a count, the arguments. */
    RUN,
    /** Take the addresses of the cluster: connect string, bootstrap servers, a count, names and values given. */
    CONNECT,
    /** Tell the id of the session that {@code zk} has. */
    SESSION,
    /** Close the predefined clients, before the JVM is ended. */
    CLOSE,
    /** Make this JVM one worker, whose output goes to a log; see {@link Channel#LOG}. */
    OPEN_LOG,
    /** Create a {@code WorkerInstance}: its id, then the operands of {@link #CONNECT}. */
    OPEN_INSTANCE,
    /** Begin an {@link InstanceCall}. Its result arrives on {@link Channel#RESULT}. */
    CALL_INSTANCE,
    /** As {@link #INVOKE}, but a stop also ends the snippet's threads and clients. */
    INVOKE_PROGRAM,
    /** Stop an instance: its id. */
    STOP_INSTANCE,
    /** Replace all classes that javac compiled from source files: the operands of {@link #LOAD}. */
    LOAD_SOURCES,
    /** Delay the ZooKeeper call that gets an instance's next reply, until its watchers have run: its id. */
    DELAY_RETURN,
    /** Make an instance's current report fail: its id. */
    FAIL_REPORT,
    /**
     * End the code of all snippets and programs but the current ones: their classes, then all classes that must stay defined. The reply names the
     * variables that hold an object of the ended code.
     */
    END_VERSION,
    /** End the code of source files: their top-level classes. */
    END_SOURCES,
    /** Tell whether threads of earlier snippets still run. */
    HAS_THREADS,
    /** End those threads, and the clients of their snippets. */
    STOP_THREADS,
    /** Tell whether the last {@link #INVOKE_PROGRAM} has left a ZooKeeper client open. */
    LEFT_SESSION,
    /** Serialize the value of a static field: class, field. The reply is empty if that is not possible. */
    COPY
}
