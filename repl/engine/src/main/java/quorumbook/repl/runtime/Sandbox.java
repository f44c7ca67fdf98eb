package quorumbook.repl.runtime;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.sandbox.ResourceLimit;
import quorumbook.labs.sandbox.SandboxProvider;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.Output;
import quorumbook.repl.engine.launch.LimitErrors;
import quorumbook.repl.engine.launch.SandboxLauncher;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.engine.result.ExceptionInfo;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.snippet.LearnerJava;
import quorumbook.repl.engine.snippet.LearnerSettings;

/** The sandbox for one untrusted submission. It also collects the resource limits that the submission reaches. */
public final class Sandbox {
    /** The amount of a submission's output that is kept for its transcript. */
    private static final long MOST_CHARACTERS = 1 << 20;

    private final SandboxLauncher ground;
    private final LearnerSettings settings;
    private final Set<ResourceLimit> seen = new ConcurrentSkipListSet<>();
    private volatile List<String> newerJava = List.of();

    Sandbox(SandboxProvider provider, Run run) {
        this.ground = new SandboxLauncher(provider, run);
        this.settings = LearnerSettings.of(ClassPaths.learner()).withLauncher(ground, provider.javaRelease(run));
    }

    public SandboxLauncher ground() {
        return ground;
    }

    public LearnerSettings settings() {
        return settings;
    }

    /**
     * Starts a JVM in the sandbox as a test.
     *
     * @throws ClusterException with the container engine's reason, if that fails
     */
    public void tryOut() {
        ground.verifyStartup(settings.spec());
    }

    /**
     * Applies the exercise's traffic limit. If the learner installs the servers by hand, it also shares a folder with the sandbox, so that
     * the files which the submission writes outlive its JVM and the trial can read them.
     */
    public void connect(Attempt attempt) {
        ground.limitTraffic(attempt.lab().trafficMegabytes());
        if (attempt.cluster().spec() instanceof HandInstalled theirs) {
            try {
                attempt.runner().setShelf(ground.share(theirs.folder()));
            } catch (ClusterException e) {
                ground.failed(Texts.of("could have no folder for what it writes. {0}", e.getMessage()));
            }
        }
    }

    /** Notes the kernel's resource limits that a snippet reached. The snippet's exception or exit is the only evidence of those. */
    public void judge(Evaluation evaluation) {
        for (Result result : evaluation.results()) {
            if (result instanceof Result.Thrown thrown) {
                judge(Optional.of(thrown.failure()));
            } else if (result instanceof Result.Ended ended && ended.cause() == Result.Cause.OUT_OF_MEMORY) {
                seen.add(ResourceLimit.MEMORY);
            }
        }
    }

    private void judge(Optional<ExceptionInfo> first) {
        for (Optional<ExceptionInfo> next = first; next.isPresent(); next = next.flatMap(ExceptionInfo::cause)) {
            LimitErrors.causeOf(next.get().headline()).ifPresent(seen::add);
        }
    }

    /** Adds the restrictions that may be why a submission did not pass. */
    public void explainFailure(String submission, Lab lab, Optional<LearnerJava> java) {
        seen.addAll(SandboxRestrictions.metBy(submission, lab));
        java.ifPresent(
                open -> newerJava = JavaLevelNotes.of(open.refusals(submission, Connections.ofShape(lab.cluster()))));
    }

    /** A note for each limit that was reached, such as {@code "limit: output (printed more than it may)"}. */
    public List<String> limits() {
        Set<ResourceLimit> all = new TreeSet<>(ground.reachedLimits());
        all.addAll(seen);
        return Stream.concat(newerJava.stream(), all.stream().map(ResourceLimit::note))
                .toList();
    }

    /** Wraps the output so that it forwards at most {@link #MOST_CHARACTERS} characters and drops the rest. */
    public Output capped(Output output) {
        AtomicLong left = new AtomicLong(MOST_CHARACTERS);
        return new Output() {
            @Override
            public void out(String text) {
                if (mayPass(text)) {
                    output.out(text);
                }
            }

            @Override
            public void err(String text) {
                if (mayPass(text)) {
                    output.err(text);
                }
            }

            @Override
            public Optional<String> line(String prompt) {
                return Optional.empty();
            }

            @Override
            public void event(String sentence) {
                if (mayPass(sentence)) {
                    output.event(sentence);
                }
            }

            private boolean mayPass(String text) {
                if (left.addAndGet(-text.length()) >= 0) {
                    return true;
                }
                seen.add(ResourceLimit.OUTPUT);
                return false;
            }
        };
    }
}
