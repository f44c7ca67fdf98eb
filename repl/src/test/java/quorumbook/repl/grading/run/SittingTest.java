package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Pace;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Status;
import quorumbook.repl.page.Suggestion;

class SittingTest {
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Lines lines = new Lines();

    /** On a machine that gives everybody all, however busy the one is that runs this test. */
    private static Patience fair() {
        return Patience.begin(() -> Duration.ZERO, Pace.by(new Free()));
    }

    /** On a machine that gives nobody anything. */
    private static Patience starved() {
        return Patience.begin(() -> Duration.ZERO, Pace.by(new Busy()));
    }

    @AfterEach
    void stopTheClock() {
        clock.shutdownNow();
    }

    @Test
    void anInputThatHangsIsStoppedAndTheNextIsRun() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::fair);

        sitting.run("// time limit: 1 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(sitting.broken()).containsExactly("limit: time (stopped after 1 s: hang)");
    }

    @Test
    void whatItsAuthorHasStoppedAtThePromptIsStoppedAndNobodyIsBlamed() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::fair);

        sitting.run("hang // stopped after 1 s\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(sitting.broken()).isEmpty();
    }

    @Test
    void aLimitThatIsReachedOnAStarvedMachineSaysNothing() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::starved);
        Sitting whole =
                new Sitting(new Lines(), clock, Limits.usual().withWhole(Duration.ofSeconds(1)), SittingTest::starved);

        sitting.run("// time limit: 1 s\nhang\nnext");
        whole.run("hang\nnext");

        assertThat(sitting.doubt()).get().asString().startsWith("the machine is too busy");
        assertThat(whole.doubt()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void anInputThatHangsOnAMachineThatIsStarvedForAWhileIsStoppedAllTheSame() {
        Sitting sitting = new Sitting(
                lines, clock, Limits.usual(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new BusyAtFirst())));

        sitting.run("// time limit: 1 s\nhang\nnext");

        assertThat(sitting.doubt()).isEmpty();
        assertThat(sitting.broken())
                .singleElement()
                .asString()
                .matches("limit: time \\(stopped after [234] s: hang\\)");
    }

    /** More than a twelfth of a processor is never left, however long one waits. */
    @Test
    void anInputThatHangsUnderSteadyLoadIsStoppedOnceItHasHadItsChance() {
        Sitting sitting = new Sitting(
                lines, clock, Limits.usual(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new SteadilyBusy())));

        sitting.run("// time limit: 1 s\nhang\nnext");

        assertThat(sitting.doubt()).isEmpty();
        assertThat(sitting.broken()).hasSize(1);
    }

    @Test
    void theTimeThatABusyMachineTookFromAnEarlierInputIsMissingInTheEnd() {
        Iterator<Patience> machine = List.of(starved(), fair()).iterator();
        Sitting sitting = new Sitting(lines, clock, Limits.usual().withWhole(Duration.ofSeconds(2)), machine::next);

        sitting.run("// time limit: 1 s\nlate\nhang");

        assertThat(sitting.broken()).containsExactly("limit: time (the submission was ended after 2 s)");
        assertThat(sitting.doubt()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void aStarvedMachineOnWhichNoLimitIsReachedCastsNoDoubt() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::starved);

        sitting.run("one\ntwo");

        assertThat(sitting.doubt()).isEmpty();
    }

    @Test
    void aSubmissionThatTakesTooLongIsEndedWhateverItSaysOfItself() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual().withWhole(Duration.ofSeconds(1)), SittingTest::fair);

        sitting.run("// time limit: 9999 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped");
        assertThat(sitting.broken()).containsExactly("limit: time (the submission was ended after 1 s)");
    }

    @Test
    void nothingIsRunAnyMoreOnceItIsEnded() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::fair);
        lines.after = () -> sitting.end("limit: output (enough)");

        sitting.run("one\ntwo");

        assertThat(lines.done).containsExactly("one");
        assertThat(sitting.broken()).containsExactly("limit: output (enough)");
    }

    @Test
    void whatReportsAnErrorIsKnownByItsNumber() {
        Sitting sitting = new Sitting(lines, clock, Limits.usual(), SittingTest::fair);

        sitting.run("one\nwrong\nthree\nwrong");

        assertThat(sitting.failed()).containsExactly(Map.entry(2, "wrong"), Map.entry(4, "wrong"));
    }

    /** Nobody computes at first, and everybody later. */
    private static final class BusyAtFirst implements Pace.Clocks {
        private static final int FREE_AFTER = 10;
        private static final long LOOK = Duration.ofMillis(600).toNanos();

        private long now;
        private long cpu;
        private int looks;

        @Override
        public synchronized long nanos() {
            now += LOOK;
            looks++;
            cpu += looks > FREE_AFTER ? LOOK : 0;
            return now;
        }

        @Override
        public synchronized long cpuNanos() {
            return cpu;
        }
    }

    /** Leaves a twelfth of a processor for one more. */
    private static final class SteadilyBusy implements Pace.Clocks {
        private static final int OTHERS = 11;
        private static final long LOOK = Duration.ofMillis(600).toNanos();

        private long now;

        @Override
        public synchronized long nanos() {
            now += LOOK;
            return now;
        }

        @Override
        public synchronized long cpuNanos() {
            return now / (OTHERS + 1);
        }
    }

    /** Each look at it takes a second, and nobody computes meanwhile. */
    private static final class Free implements Pace.Clocks {
        @Override
        public long cpuNanos() {
            return System.nanoTime();
        }
    }

    private static final class Busy implements Pace.Clocks {
        private long now;

        @Override
        public synchronized long nanos() {
            now += Duration.ofSeconds(1).toNanos();
            return now;
        }

        @Override
        public long cpuNanos() {
            return 0;
        }
    }

    /** Does what each line says. */
    private final class Lines implements Conversation {
        final List<String> done = new ArrayList<>();
        Runnable after = () -> {};
        private final CountDownLatch interrupted = new CountDownLatch(1);

        @Override
        public Turn submit(String input) {
            if (input.startsWith("hang")) {
                await(interrupted);
                done.add("hang, stopped");
            } else {
                if (input.equals("late")) {
                    CountDownLatch later = new CountDownLatch(1);
                    Future<?> unused = clock.schedule(later::countDown, 1100, TimeUnit.MILLISECONDS);
                    await(later);
                }
                done.add(input);
            }
            after.run();
            return input.equals("wrong") ? Turn.FAILED : Turn.DONE;
        }

        private void await(CountDownLatch latch) {
            try {
                latch.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void interrupt() {
            interrupted.countDown();
        }

        @Override
        public String prompt() {
            return "> ";
        }

        @Override
        public Optional<String> offered() {
            return Optional.empty();
        }

        @Override
        public boolean isUnfinished(String input) {
            return false;
        }

        @Override
        public List<String> inputs(String text) {
            return new InputReader(this::isUnfinished).inputs(text);
        }

        @Override
        public Turn submitAll(String text) {
            throw new UnsupportedOperationException("a sitting runs one input at a time");
        }

        @Override
        public List<Suggestion> complete(String input, int cursor) {
            return List.of();
        }

        @Override
        public Optional<Page> explain(String input, int cursor) {
            return Optional.empty();
        }

        @Override
        public Status status() {
            return new Status("", List.of());
        }
    }
}
