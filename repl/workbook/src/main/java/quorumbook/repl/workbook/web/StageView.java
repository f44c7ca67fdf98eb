package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.RunningSystem;

/**
 * The drawing of the cluster at one time. A frame is a recorded past state of the cluster.
 *
 * @param frame the id of the frame that is shown or, for the current state, of the latest frame
 * @param time empty if the drawing is live
 * @param events newest first
 */
public record StageView(
        long frame,
        String time,
        List<ServerRow> rows,
        Optional<TreeView> tree,
        Optional<TopicsView> topics,
        List<RunningSystem.Status> copies,
        List<EventLine> events) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT);
    private static final int MAX_EVENTS = 40;
    /** When a past frame is shown, the list of events also includes this many later frames. */
    private static final int LATER_FRAMES = 2;

    enum Mode {
        LIVE,
        CHECKING,
        FROZEN
    }

    /** @param position "current" for an event of the shown past frame, "later" for a later event, and otherwise empty */
    public record EventLine(String key, long frame, String time, Caption caption, String position) {}

    public boolean mayOmitEvents() {
        return events.size() >= MAX_EVENTS;
    }

    /** Empty until the servers are first observed. */
    static Optional<StageView> current(AttemptMonitor attempt, Mode mode) {
        List<Frame> frames = attempt.recording().frames();
        if (frames.isEmpty()) {
            return Optional.empty();
        }
        long last = frames.get(frames.size() - 1).id();
        Frame now =
                new Frame(last, Instant.now(), List.of(), attempt.recording().current());
        return Optional.of(of(now, frames, mode, attempt.cluster().capabilities(), attempt.learnerSessions()));
    }

    static StageView past(AttemptMonitor attempt, Frame frame, List<Frame> frames) {
        return of(frame, frames, Mode.FROZEN, attempt.cluster().capabilities(), attempt.learnerSessions());
    }

    static StageView of(
            Frame frame, List<Frame> frames, Mode mode, Set<Capability> capabilities, Set<Long> learnerSessions) {
        ClusterState state = frame.state();
        Ages ages = new Ages(frame.at(), mode);
        Set<NodeId.Kind> kinds = state.servers().value().stream()
                .map(server -> server.observation().node().kind())
                .collect(Collectors.toSet());
        return new StageView(
                frame.id(),
                mode == Mode.FROZEN ? time(frame.at()) : "",
                ServerRow.all(state, ages, capabilities),
                kinds.contains(NodeId.Kind.ZK)
                        ? Optional.of(TreeView.of(state, ages, learnerSessions))
                        : Optional.empty(),
                kinds.contains(NodeId.Kind.KAFKA) ? Optional.of(TopicsView.of(state, ages)) : Optional.empty(),
                state.workers(),
                events(frames, frame.id(), mode));
    }

    private static List<EventLine> events(List<Frame> frames, long shownFrameId, Mode mode) {
        List<Frame> captioned = new ArrayList<>(
                frames.stream().filter(frame -> !frame.captions().isEmpty()).toList());
        int countUpToShownFrame = (int)
                captioned.stream().filter(frame -> frame.id() <= shownFrameId).count();
        captioned
                .subList(Math.min(captioned.size(), countUpToShownFrame + LATER_FRAMES), captioned.size())
                .clear();
        // Sort by time. Frames are in the order of arrival, and a fault search reports a case only after it has ended.
        captioned.sort(Comparator.comparing(Frame::at));
        List<EventLine> lines = new ArrayList<>();

        for (int at = captioned.size() - 1; at >= 0 && lines.size() < MAX_EVENTS; at--) {
            Frame frame = captioned.get(at);
            String position = frame.id() > shownFrameId
                    ? "later"
                    : frame.id() == shownFrameId && mode == Mode.FROZEN ? "current" : "";
            while (at > 0
                    && captioned.get(at - 1).id() != shownFrameId
                    && captioned.get(at - 1).repeats(frame)) {
                at--;
                frame = frame.plus(captioned.get(at));
            }
            for (int index = frame.captions().size() - 1; index >= 0; index--) {
                lines.add(new EventLine(
                        frame.id() + "-" + index,
                        frame.id(),
                        time(frame.at()),
                        frame.captions().get(index),
                        position));
            }
        }
        return lines;
    }

    private static String time(Instant at) {
        return TIME.format(at.atZone(ZoneId.systemDefault()));
    }
}
