package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.InputRunner;

class TimedInputsTest {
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
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::fair);

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(inputs.limitsReached()).containsExactly("limit: time (stopped after 1 s: hang)");
    }

    @Test
    void whatItsAuthorHasStoppedAtThePromptIsStoppedAndNobodyIsBlamed() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::fair);

        inputs.run("hang // stopped after 1 s\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(inputs.limitsReached()).isEmpty();
    }

    @Test
    void aLimitThatIsReachedOnAStarvedMachineSaysNothing() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::starved);
        TimedInputs whole = new TimedInputs(
                new Lines(), clock, Limits.usual().withWhole(Duration.ofSeconds(1)), TimedInputsTest::starved);

        inputs.run("// time limit: 1 s\nhang\nnext");
        whole.run("hang\nnext");

        assertThat(inputs.doubt()).get().asString().startsWith("the machine is too busy");
        assertThat(whole.doubt()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void anInputThatHangsOnAMachineThatIsStarvedForAWhileIsStoppedAllTheSame() {
        TimedInputs inputs = new TimedInputs(
                lines, clock, Limits.usual(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new BusyAtFirst())));

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(inputs.doubt()).isEmpty();
        assertThat(inputs.limitsReached())
                .singleElement()
                .asString()
                .matches("limit: time \\(stopped after [234] s: hang\\)");
    }

    /** More than a twelfth of a processor is never left, however long one waits. */
    @Test
    void anInputThatHangsUnderSteadyLoadIsStoppedOnceItHasHadItsChance() {
        TimedInputs inputs = new TimedInputs(
                lines, clock, Limits.usual(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new SteadilyBusy())));

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(inputs.doubt()).isEmpty();
        assertThat(inputs.limitsReached()).hasSize(1);
    }

    @Test
    void theTimeThatABusyMachineTookFromAnEarlierInputIsMissingInTheEnd() {
        Iterator<Patience> machine = List.of(starved(), fair()).iterator();
        TimedInputs inputs =
                new TimedInputs(lines, clock, Limits.usual().withWhole(Duration.ofSeconds(2)), machine::next);

        inputs.run("// time limit: 1 s\nlate\nhang");

        assertThat(inputs.limitsReached()).containsExactly("limit: time (the submission was ended after 2 s)");
        assertThat(inputs.doubt()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void aStarvedMachineOnWhichNoLimitIsReachedCastsNoDoubt() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::starved);

        inputs.run("one\ntwo");

        assertThat(inputs.doubt()).isEmpty();
    }

    @Test
    void aSubmissionThatTakesTooLongIsEndedWhateverItSaysOfItself() {
        TimedInputs inputs =
                new TimedInputs(lines, clock, Limits.usual().withWhole(Duration.ofSeconds(1)), TimedInputsTest::fair);

        inputs.run("// time limit: 9999 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped");
        assertThat(inputs.limitsReached()).containsExactly("limit: time (the submission was ended after 1 s)");
    }

    @Test
    void nothingIsRunAnyMoreOnceItIsEnded() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::fair);
        lines.after = () -> inputs.end("limit: output (enough)");

        inputs.run("one\ntwo");

        assertThat(lines.done).containsExactly("one");
        assertThat(inputs.limitsReached()).containsExactly("limit: output (enough)");
    }

    @Test
    void whatReportsAnErrorIsKnownByItsNumber() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.usual(), TimedInputsTest::fair);

        inputs.run("one\nwrong\nthree\nwrong");

        assertThat(inputs.failed()).containsExactly(Map.entry(2, "wrong"), Map.entry(4, "wrong"));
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
    private final class Lines implements InputRunner {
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
        public List<String> inputs(String text) {
            return new InputReader(java -> false).inputs(text);
        }
    }
}
