package quorumbook.agent;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The slf4j provider of the learner's JVM. The system property {@code slf4j.provider} names it. */
public final class LearnerLogging implements SLF4JServiceProvider {
    private final Map<String, Logger> loggers = new ConcurrentHashMap<>();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new BasicMDCAdapter();

    /** For slf4j. */
    public LearnerLogging() {}

    @Override
    public ILoggerFactory getLoggerFactory() {
        // The learner's class may be in a library's package, or borrow the name of a library's class for its logger.
        return name -> LearnerLogger.isLibraryName(name) && !LearnerFrames.areCallingSlf4j()
                ? loggers.computeIfAbsent(name, LearnerLogger::ofLibrary)
                : LearnerLogger.ofLearner(name);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}
}
