package quorumbook.labs.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import quorumbook.labs.linearizability.Linearizability.Violation;

/**
 * Reduces calls that are not linearizable to a small violation. Removing a write could make a correct read look wrong, so a call is never
 * removed. Only its result is removed, and the call may then take effect or not. The remaining results contradict each other whatever the
 * other calls did.
 */
final class Shrinker<S, I, O> {
    private final SequentialModel<S, I, O> model;
    private final List<Operation<I, O>> original;
    private final BooleanSupplier isLate;
    private final List<Operation<I, O>> calls;

    private Shrinker(SequentialModel<S, I, O> model, List<Operation<I, O>> original, BooleanSupplier isLate) {
        this.model = model;
        this.original = original;
        this.isLate = isLate;
        this.calls = new ArrayList<>(original);
    }

    /** Returns a small violation. If the time runs out, the violation is still valid, but may have more calls than necessary. */
    static <S, I, O> Violation<I, O> shrink(
            SequentialModel<S, I, O> model, List<Operation<I, O>> calls, BooleanSupplier isLate) {
        return new Shrinker<>(model, calls, isLate).run();
    }

    private Violation<I, O> run() {
        // Remove the results of the latest calls first, so that the earliest violation remains.
        withOutput().stream()
                .sorted(Comparator.comparingLong(
                                (Integer index) -> calls.get(index).end())
                        .reversed())
                .forEachOrdered(this::forgetOutputIfUnneeded);
        List<Integer> needed = withOutput();
        int last = needed.stream()
                .max(Comparator.comparingLong(index -> calls.get(index).end()))
                .orElseThrow();
        return new Violation<>(
                original.get(last),
                needed.stream()
                        .filter(index -> index != last)
                        .map(original::get)
                        .toList(),
                source(last));
    }

    private List<Integer> withOutput() {
        return IntStream.range(0, calls.size())
                .filter(index -> calls.get(index).output().isPresent())
                .boxed()
                .toList();
    }

    private void forgetOutputIfUnneeded(int index) {
        calls.set(index, original.get(index).withoutOutput());
        try {
            if (OrderSearch.find(model, calls, isLate).isEmpty()) {
                return;
            }
        } catch (TimeoutException e) {
            // The search did not prove that the result is unneeded, so the call keeps its result.
        }
        calls.set(index, original.get(index));
    }

    /** Finds an order of the calls that ended before the wrong call, and returns the last call in it that made the wrong result valid. */
    private Optional<Operation<I, O>> source(int wrong) {
        Operation<I, O> call = original.get(wrong);
        List<Operation<I, O>> earlier = original.stream()
                .map(each -> each.end() < call.end() ? each : each.withoutOutput())
                .toList();
        Optional<Operation<I, O>> source = Optional.empty();
        try {
            S state = model.initial();
            for (OrderSearch.Applied<S> applied :
                    OrderSearch.find(model, earlier, isLate).orElse(List.of())) {
                if (applied.call() != wrong && !fits(call, state) && fits(call, applied.state())) {
                    source = Optional.of(original.get(applied.call()));
                }
                state = applied.state();
            }
        } catch (TimeoutException e) {
            // The source is optional, so report the violation without it.
        }
        return source;
    }

    private boolean fits(Operation<I, O> call, S state) {
        return call.output().equals(Optional.of(model.apply(state, call.input()).output()));
    }
}
