package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import quorumbook.labs.io.DaemonThreads;

/** Work on a daemon thread of its own, so that the caller can abandon it if it hangs. */
record BackgroundTask<T>(FutureTask<T> result, Thread thread) {
    static <T> BackgroundTask<T> call(String name, Callable<T> work) {
        FutureTask<T> result = new FutureTask<>(work);
        return new BackgroundTask<>(result, DaemonThreads.start(name, result));
    }

    static BackgroundTask<Object> run(String name, Runnable work) {
        return call(name, Executors.callable(work));
    }

    /** Waits for the result. A timeout does not stop the work. */
    T await(Duration timeout) throws InterruptedException, ExecutionException, TimeoutException {
        return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
