package quorumbook.repl.grading.store;

/** Receives the progress of reading or writing a grades folder. */
@FunctionalInterface
public interface Progress {
    Progress NONE = (done, all) -> {};

    void reached(int done, int all);
}
