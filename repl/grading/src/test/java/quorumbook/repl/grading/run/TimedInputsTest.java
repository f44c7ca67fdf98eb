package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Pace;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.InputRunner;

class TimedInputsTest {
    private final ManualScheduler clock = new ManualScheduler();
    private final Lines lines = new Lines();

    /** On a machine that gives everybody all, however busy the one is that runs this test. */
    private static Patience fair() {
        return Patience.begin(() -> Duration.ZERO, Pace.by(new Shared(1)));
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
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::fair);

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(inputs.limitsReached()).containsExactly("limit: time (stopped after 1 s: hang)");
    }

    @Test
    void aStopThatCameLaterThanTheLimitIsNoLimitEither() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::fair);

        inputs.run("hang // stopped after 90 s \nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(inputs.limitsReached()).isEmpty();
    }

    @Test
    void whatItsAuthorHasStoppedAtThePromptIsStoppedAndNobodyIsBlamed() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::fair);

        inputs.run("hang // stopped after 1 s\nnext");

        assertThat(lines.done).containsExactly("hang, stopped", "next");
        assertThat(inputs.limitsReached()).isEmpty();
    }

    @Test
    void aLimitThatIsReachedOnAStarvedMachineSaysNothing() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::starved);
        TimedInputs whole = new TimedInputs(
                new Lines(), clock, Limits.defaults().withTotalTime(Duration.ofSeconds(1)), TimedInputsTest::starved);

        inputs.run("// time limit: 1 s\nhang\nnext");
        whole.run("hang\nnext");

        assertThat(inputs.inconclusiveReason()).get().asString().startsWith("the machine is too busy");
        assertThat(whole.inconclusiveReason()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void anInputThatHangsOnAMachineThatIsStarvedForAWhileIsStoppedAllTheSame() {
        TimedInputs inputs = new TimedInputs(
                lines, clock, Limits.defaults(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new BusyAtFirst())));

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(inputs.inconclusiveReason()).isEmpty();
        assertThat(inputs.limitsReached())
                .singleElement()
                .asString()
                .matches("limit: time \\(stopped after [234] s: hang\\)");
    }

    /** More than a twelfth of a processor is never left, however long one waits. */
    @Test
    void anInputThatHangsUnderSteadyLoadIsStoppedOnceItHasHadItsChance() {
        TimedInputs inputs = new TimedInputs(
                lines, clock, Limits.defaults(), () -> Patience.begin(() -> Duration.ZERO, Pace.by(new Shared(12))));

        inputs.run("// time limit: 1 s\nhang\nnext");

        assertThat(inputs.inconclusiveReason()).isEmpty();
        assertThat(inputs.limitsReached()).hasSize(1);
    }

    @Test
    void theTimeThatABusyMachineTookFromAnEarlierInputIsMissingInTheEnd() {
        Iterator<Patience> machine = List.of(starved(), fair()).iterator();
        TimedInputs inputs =
                new TimedInputs(lines, clock, Limits.defaults().withTotalTime(Duration.ofSeconds(2)), machine::next);

        inputs.run("// time limit: 1 s\nlate\nhang");

        assertThat(inputs.limitsReached()).containsExactly("limit: time (the submission was ended after 2 s)");
        assertThat(inputs.inconclusiveReason()).get().asString().startsWith("the machine is too busy");
    }

    @Test
    void aStarvedMachineOnWhichNoLimitIsReachedCastsNoDoubt() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::starved);

        inputs.run("one\ntwo");

        assertThat(inputs.inconclusiveReason()).isEmpty();
    }

    @Test
    void aSubmissionThatTakesTooLongIsEndedWhateverItSaysOfItself() {
        TimedInputs inputs = new TimedInputs(
                lines, clock, Limits.defaults().withTotalTime(Duration.ofSeconds(1)), TimedInputsTest::fair);

        inputs.run("// time limit: 9999 s\nhang\nnext");

        assertThat(lines.done).containsExactly("hang, stopped");
        assertThat(inputs.limitsReached()).containsExactly("limit: time (the submission was ended after 1 s)");
    }

    @Test
    void nothingIsRunAnyMoreOnceItIsEnded() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::fair);
        lines.after = () -> inputs.end("limit: output (enough)");

        inputs.run("one\ntwo");

        assertThat(lines.done).containsExactly("one");
        assertThat(inputs.limitsReached()).containsExactly("limit: output (enough)");
    }

    @Test
    void whatReportsAnErrorIsKnownByItsNumber() {
        TimedInputs inputs = new TimedInputs(lines, clock, Limits.defaults(), TimedInputsTest::fair);

        inputs.run("one\nwrong\nthree\nwrong");

        assertThat(inputs.failedInputs()).containsExactly(Map.entry(2, "wrong"), Map.entry(4, "wrong"));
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

    /** So many threads share one processor. */
    private static final class Shared implements Pace.Clocks {
        private static final long LOOK = Duration.ofMillis(600).toNanos();

        private final int threads;
        private long now;

        Shared(int threads) {
            this.threads = threads;
        }

        @Override
        public synchronized long nanos() {
            now += LOOK;
            return now;
        }

        @Override
        public synchronized long cpuNanos() {
            return now / threads;
        }
    }

    /** Each look at it takes a second, and nobody computes meanwhile. */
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
        private boolean interrupted;

        @Override
        public InputResult submit(String input) {
            if (input.startsWith("hang")) {
                clock.advanceUntil(() -> interrupted);
                done.add("hang, stopped");
            } else {
                if (input.equals("late")) {
                    AtomicBoolean later = new AtomicBoolean();
                    Future<?> unused = clock.schedule(() -> later.set(true), 1100, TimeUnit.MILLISECONDS);
                    clock.advanceUntil(later::get);
                }
                done.add(input);
            }
            after.run();
            return input.equals("wrong") ? InputResult.FAILED : InputResult.DONE;
        }

        @Override
        public void interrupt() {
            interrupted = true;
        }

        @Override
        public List<String> inputs(String text) {
            return new InputReader(java -> false).inputs(text);
        }
    }
}
