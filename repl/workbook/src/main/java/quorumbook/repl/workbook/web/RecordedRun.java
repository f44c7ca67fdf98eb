package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Role;
import quorumbook.repl.page.timeline.Timeline;

/**
 * Drawings of the cluster from a stored history, oldest first, for a static page. Each drawing shows one frame (the cluster's state at one
 * time). A history has no znodes to draw.
 */
public record RecordedRun(List<StageView> stages, List<Input> inputs) {
    /** @param frame the id of the first frame that shows this typed input or its effects */
    public record Input(String text, long frame) {}

    public static RecordedRun of(History history) {
        Recording recording = new Recording();
        List<Input> inputs = new ArrayList<>();
        Optional<String> epoch = Optional.empty();
        for (Event event : history.events()) {
            if (event instanceof Event.Noted typed && typed.name().equals(Timeline.TYPED)) {
                noteNewValues(recording);
                inputs.add(new Input(
                        typed.value(),
                        recording.frames().stream().mapToLong(Frame::id).max().orElse(0) + 1));
                if (!typed.value().equals("/await")) {
                    recording.note(typed.at(), Caption.Kind.CHECK, typed.value());
                }
            } else if (event instanceof Event.Led led && led.office().equals("ensemble")) {
                epoch = Optional.of(Long.toString(led.epoch()));
            } else if (event instanceof Event.Voted vote
                    && vote.leader() == vote.server().number()) {
                recording.epochRead(vote.server(), Optional.of(Long.toString(vote.epoch())));
            } else if (event instanceof Event.Observed seen) {
                noteEpoch(seen, epoch, recording);
            }
            recording.happened(event);
        }
        noteNewValues(recording);
        List<Frame> frames = framesWithEvents(recording);
        boolean hasPartitions = recording.current().partitions().isPresent();
        return new RecordedRun(
                frames.stream()
                        .dropWhile(frame ->
                                hasPartitions && frame.state().partitions().isEmpty())
                        .map(frame -> StageView.of(frame, frames, StageView.Mode.FROZEN, Set.of(), Set.of()))
                        .map(stage -> new StageView(
                                stage.frame(),
                                stage.time(),
                                stage.rows(),
                                Optional.empty(),
                                stage.topics(),
                                stage.copies(),
                                stage.events()))
                        .toList(),
                inputs);
    }

    /** The first frame, and every frame in which something happened. */
    private static List<Frame> framesWithEvents(Recording recording) {
        List<Frame> frames = recording.frames();
        return frames.stream()
                .filter(frame ->
                        frame.id() == frames.get(0).id() || !frame.captions().isEmpty())
                .toList();
    }

    /** Adds a frame if values have changed. Otherwise the effect of one input would appear together with the next input. */
    private static void noteNewValues(Recording recording) {
        List<Frame> steps = framesWithEvents(recording);
        ClusterState now = recording.current();
        if (!steps.isEmpty() && !now.hasSameValues(steps.get(steps.size() - 1).state())) {
            Instant seen = now.partitions().map(Seen::at).orElse(now.servers().at());
            recording.note(seen, Caption.Kind.ROLE, "The servers report new values");
        }
    }

    /** Gives the leader's epoch to each leader and follower, because a server serves clients only after it has adopted that epoch. */
    private static void noteEpoch(Event.Observed seen, Optional<String> epoch, Recording recording) {
        seen.observation().servers().stream()
                .filter(server -> server.role() == Role.LEADER || server.role() == Role.FOLLOWER)
                .forEach(server -> recording.epochRead(server.node(), epoch));
    }

    /** The ids of the frames, separated by commas. */
    public String frames() {
        return stages.stream().map(stage -> Long.toString(stage.frame())).collect(Collectors.joining(","));
    }
}
