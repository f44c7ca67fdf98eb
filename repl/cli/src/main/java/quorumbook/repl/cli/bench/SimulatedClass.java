package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.classroom.learner.ClassroomClient;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.net.http.Secrets;

/** Simulates learners, each with the workbook's real client and its own connections, and a browser on the teacher's page. */
final class SimulatedClass implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    static final int ROUNDS = 4;

    private static final long TIMEOUT_SECONDS = 60;
    private static final Pattern ROW = Pattern.compile("<bdi>Learner (\\d+)</bdi>.*?: failing, (\\d+) check");

    private final Invitation invitation;
    private final URI page;
    private final List<Curriculum.Exercise> exercises;
    private final Curriculum.Exercise exercise;
    private final HttpClient browser =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<ClassroomClient> learners = new ArrayList<>();
    private final List<Future<Long>> messageArrivals = new ArrayList<>();
    private final Map<Update, Long> firstSeen = new ConcurrentHashMap<>();

    private record Update(int learner, int checks) {}

    SimulatedClass(Invitation invitation, URI page, Curriculum curriculum) {
        this.invitation = invitation;
        this.page = page;
        this.exercises = curriculum.exercises();
        List<String> chapters =
                exercises.stream().map(Curriculum.Exercise::chapter).toList();
        this.exercise = Collections.max(
                exercises, Comparator.comparing(each -> Collections.frequency(chapters, each.chapter())));
    }

    /** Joins the learners. Each has passed all exercises but one, which gives the largest page, and opens its two HTTP connections. */
    void join(int count) throws IOException, InterruptedException {
        Random random = new Random(1);
        for (int number = 0; number < count; number++) {
            List<ExerciseProgress> passed = exercises.stream()
                    .filter(each -> !each.id().equals(exercise.id()))
                    .map(each -> new ExerciseProgress(
                            each.id(),
                            true,
                            true,
                            random.nextInt(1, 11),
                            random.nextInt(4),
                            Optional.empty(),
                            Map.of()))
                    .toList();
            ClassroomClient client = new ClassroomClient(invitation, Secrets.create());
            client.join("Learner " + number);
            learners.add(client);
            messageArrivals.add(threads.submit(() -> awaitMessage(client)));
            client.report(new ProgressUpdate(exercise.id(), true, passed));
        }
        for (ClassroomClient each : learners) {
            // By now the long poll holds one connection, and this request leaves another open.
            each.reconnect();
        }
    }

    private static long awaitMessage(ClassroomClient client) throws IOException, InterruptedException {
        while (true) {
            if (!client.poll(0).await().messages().isEmpty()) {
                return System.nanoTime();
            }
        }
    }

    /** The 99th percentile of the update latency, measured from each update's scheduled time, so a slow server cannot reduce the load. */
    long updateNanos() throws IOException, InterruptedException, TimeoutException {
        HttpRequest events = HttpRequest.newBuilder(page.resolve("events"))
                .header("Accept", "text/event-stream")
                .build();
        try (Stream<String> lines =
                browser.send(events, HttpResponse.BodyHandlers.ofLines()).body()) {
            threads.execute(() -> read(lines));
            Map<Update, Long> due = schedule();
            Duration limit = INTERVAL.multipliedBy(ROUNDS).plusSeconds(TIMEOUT_SECONDS);
            if (!Eventually.holds(limit, () -> firstSeen.size() >= due.size())) {
                throw new TimeoutException("the page showed " + firstSeen.size() + " of " + due.size() + " updates");
            }
            long[] latencies = due.entrySet().stream()
                    .mapToLong(each -> firstSeen.getOrDefault(each.getKey(), Long.MAX_VALUE) - each.getValue())
                    .sorted()
                    .toArray();
            return latencies[latencies.length * 99 / 100];
        }
    }

    private Map<Update, Long> schedule() {
        Map<Update, Long> due = new HashMap<>();
        long start = System.nanoTime() + INTERVAL.toNanos() / 5;
        for (int index = 0; index < ROUNDS * learners.size(); index++) {
            Update update = new Update(index % learners.size(), index / learners.size() + 1);
            long at = start + index * INTERVAL.toNanos() / learners.size();
            due.put(update, at);
            // A request that fails shows as an update that is missing on the page.
            Future<?> unused = timer.schedule(
                    () -> threads.execute(new FutureTask<>(() -> send(update))),
                    at - System.nanoTime(),
                    TimeUnit.NANOSECONDS);
        }
        return due;
    }

    private Update send(Update update) throws IOException, InterruptedException {
        List<String> failed = exercise.claims().keySet().stream().limit(2).toList();
        CheckSummary check = new CheckSummary(CheckSummary.Result.FAIL, 0, failed, Optional.empty());
        ExerciseProgress progress =
                new ExerciseProgress(exercise.id(), true, false, update.checks(), 0, Optional.of(check), Map.of());
        learners.get(update.learner()).report(new ProgressUpdate(exercise.id(), false, List.of(progress)));
        return update;
    }

    private void read(Stream<String> lines) {
        List<Update> inEvent = new ArrayList<>();
        try {
            lines.forEach(line -> {
                Matcher row = ROW.matcher(line);
                if (line.contains("<tr id=") && row.find()) {
                    for (int checks = Integer.parseInt(row.group(2)); checks > 0; checks--) {
                        inEvent.add(new Update(Integer.parseInt(row.group(1)), checks));
                    }
                } else if (line.isEmpty()) {
                    // Take the time at the blank line, because a browser receives a server-sent event only when it is
                    // complete.
                    long now = System.nanoTime();
                    inEvent.forEach(update -> firstSeen.putIfAbsent(update, now));
                    inEvent.clear();
                }
            });
        } catch (UncheckedIOException e) {
            // Either the stream was closed after the measurement, or updateNanos reports the missing updates.
        }
    }

    /** Returns the nanoseconds from the teacher's request to send a message until the last learner has the message. */
    long messageNanos() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        long sent = System.nanoTime();
        browser.send(
                HttpRequest.newBuilder(page.resolve("messages"))
                        .POST(HttpRequest.BodyPublishers.ofString("Five minutes left."))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
        long slowest = 0;
        for (Future<Long> arrival : messageArrivals) {
            slowest = Math.max(slowest, arrival.get(TIMEOUT_SECONDS, TimeUnit.SECONDS) - sent);
        }
        return slowest;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        threads.shutdownNow();
    }
}
