package quorumbook.agent.snippet;

import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.agent.instrument.ProgramResources;
import quorumbook.agent.protocol.Notice;

/** A snippet whose stop also ends the threads and clients that it has created. What earlier snippets have created stays. */
final class ProgramTask extends SnippetTask {
    private final Shutdown shutdown = Shutdown.ofSnippet(this);

    ProgramTask(Callable<String> snippet) {
        super(snippet);
    }

    @Override
    protected byte[] work() throws Exception {
        ProgramResources.beginSnippet(this);
        return super.work();
    }

    @Override
    protected void requestStop(Thread running, int times) {
        try {
            shutdown.askToEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        super.requestStop(running, times);
    }

    @Override
    protected void afterStop() throws InterruptedException {
        shutdown.finish().forEach(Notice::send);
    }

    boolean hasOpenSession() {
        return ProgramResources.select(each -> equals(each.snippet()) && each.isActive()).stream()
                .map(ProgramResources.Resource::value)
                .anyMatch(client -> client instanceof ZooKeeper zk
                        ? zk.getState().isAlive()
                        : client.getClass().getName().startsWith("org.apache.curator."));
    }
}
