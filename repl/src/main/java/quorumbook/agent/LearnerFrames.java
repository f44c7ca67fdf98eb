package quorumbook.agent;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the stack frames of the learner's code from those of libraries, by the name of their class loader. */
final class LearnerFrames {
    private static final StackWalker STACK = StackWalker.getInstance();

    private LearnerFrames() {}

    static boolean isOwn(StackTraceElement frame) {
        return "learner".equals(frame.getClassLoaderName())
                && !frame.getClassName().equals("quorumbook.Workbook");
    }

    static Optional<StackTraceElement> innermost() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::toStackTraceElement)
                .filter(LearnerFrames::isOwn)
                .findFirst());
    }

    /** Several, since the innermost may belong to a predefined method, which only the other side can tell. */
    static List<StackTraceElement> callers() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::toStackTraceElement)
                .filter(LearnerFrames::isOwn)
                .limit(ClientActivity.MAX_FRAMES)
                .toList());
    }

    static Optional<StackTraceElement> callerOfSlf4j() {
        return STACK.walk(
                frames -> frames.dropWhile(frame -> !frame.getClassName().startsWith("org.slf4j."))
                        .dropWhile(frame -> frame.getClassName().startsWith("org.slf4j."))
                        .findFirst()
                        .map(StackWalker.StackFrame::toStackTraceElement));
    }

    static Thrown only(Thrown thrown) {
        return new Thrown(
                thrown.className(),
                thrown.message(),
                Stream.of(thrown.stack()).filter(LearnerFrames::isOwn).toArray(StackTraceElement[]::new),
                thrown.cause().map(LearnerFrames::only));
    }

    static boolean areIn(Thrown thrown) {
        return Stream.of(thrown.stack()).anyMatch(LearnerFrames::isOwn)
                || thrown.cause().filter(LearnerFrames::areIn).isPresent();
    }
}
