package quorumbook.agent.snippet;

/**
 * JShell compiles a method with a forward reference into one that throws {@code jdk.jshell.spi.SPIResolutionException}. A
 * JRE, such as the sandbox's, lacks that class, so {@link SnippetLoader} defines this one under that name.
 */
public final class UnresolvedReference extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int id;

    /** @param id the id of the snippet that cannot run yet */
    public UnresolvedReference(int id) {
        this.id = id;
    }

    public int id() {
        return id;
    }
}
