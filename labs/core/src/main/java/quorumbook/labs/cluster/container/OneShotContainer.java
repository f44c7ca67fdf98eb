package quorumbook.labs.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.text.Texts;

/** A container that runs one short command and is then removed. */
public final class OneShotContainer {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int LINES = 20;

    /** The last lines of the command's output, and the requested file if the command has created it. */
    public record Outcome(List<String> said, Optional<byte[]> file) {}

    private OneShotContainer() {}

    /**
     * Runs the container until it exits.
     *
     * @param doing describes the work for error messages, such as "wiping zk1"
     * @param leaves the absolute path of a file to read from the container afterwards, or an empty string for none
     * @param finds files to copy into the container beforehand, by absolute path
     * @throws ClusterException if the command fails; the message ends with its output
     */
    public static Outcome run(
            Engine engine,
            String doing,
            String leaves,
            Map<String, byte[]> finds,
            Function<DockerClient, CreateContainerCmd> command) {
        return ShutdownGuard.never(() -> toItsEnd(engine, doing, leaves, finds, command));
    }

    private static Outcome toItsEnd(
            Engine engine,
            String doing,
            String leaves,
            Map<String, byte[]> finds,
            Function<DockerClient, CreateContainerCmd> command) {
        String container =
                engine.ask(doing, docker -> command.apply(docker).exec().getId());
        try {
            if (!finds.isEmpty()) {
                engine.ask(
                        doing,
                        docker -> docker.copyArchiveToContainerCmd(container)
                                .withRemotePath("/")
                                .withTarInputStream(Tar.of(finds))
                                .exec());
            }
            int code = engine.ask(doing, PATIENCE, docker -> {
                docker.startContainerCmd(container).exec();
                return docker.waitContainerCmd(container)
                        .exec(new WaitContainerResultCallback())
                        .awaitStatusCode(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            });
            Contents contents = new Contents(engine, container, "a helper container");
            List<String> said = contents.log(LINES);
            if (code != 0) {
                throw new ClusterException(Texts.of("{0} failed: {1}", doing, String.join(" ", said)));
            }
            return new Outcome(said, leaves.isEmpty() ? Optional.empty() : contents.file(leaves));
        } catch (DockerClientException e) {
            throw new ClusterException(Texts.of("{0} failed: {1}", doing, e.getMessage()), e);
        } finally {
            ContainerNode.remove(engine, container);
        }
    }
}
