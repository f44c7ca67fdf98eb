package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.output.ClientCall;
import quorumbook.labs.search.Counterexample;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.Row;
import quorumbook.repl.page.failure.StateItem;
import quorumbook.repl.page.failure.StatePanel;
import quorumbook.repl.page.timeline.Lane;
import quorumbook.repl.page.timeline.Timeline;

/** Reads the drawing of every recorded failure as a learner does. The replies of the real servers are the reference. */
class RecordedOrderTest {
    @TestFactory
    Stream<DynamicTest> causesStandBeforeEffectsAndTheStateAgrees() {
        return Answers.all().stream()
                .filter(answer -> answer.caughtBy().isPresent() && answer.lab().programs() > 0)
                .map(answer -> dynamicTest(answer.id(), () -> {
                    Report report = Report.of(
                            answer.lab(), Answers.recording(answer).run().history());
                    FailurePage.of(report, List.of()).ifPresent(page -> check(page, report.history()));
                }));
    }

    private static void check(FailurePage page, History history) {
        List<Row> rows = page.diagram().rows();
        List<Event> drawn = rows.stream().flatMap(row -> row.event().stream()).toList();
        List<Event> traffic = traffic(drawn.stream());
        Counterexample.at(history, page.check().events())
                .ifPresent(
                        terminal -> assertThat(traffic(terminal.steps().stream().map(Counterexample.Step::event)))
                                .isEqualTo(traffic));
        Stream<Event> inTimeline =
                Timeline.of(history, List.of()).moments().stream().flatMap(each -> each.events().stream());
        assertThat(inTimeline.filter(Set.copyOf(traffic)::contains).toList()).isEqualTo(traffic);

        History asDrawn = new History(history.given(), drawn);
        assertThat(asDrawn.all(Event.Reported.class).stream().map(Event::at)).isSorted();
        asDrawn.all(Event.Requested.class).stream()
                .collect(Collectors.groupingBy(Event.Requested::worker))
                .forEach((worker, own) ->
                        assertThat(own.stream().map(Event::at)).as(worker).isSorted());
        assertWritesComeFirst(drawn);
        if (!page.state().isEmpty()) {
            assertStateAgrees(page);
        }
    }

    private static List<Event> traffic(Stream<Event> events) {
        return events.filter(each -> each instanceof Event.Requested || each instanceof Event.Notified)
                .distinct()
                .toList();
    }

    /** This needs no state, which early recordings lack. A sequential znode is created and deleted only once. */
    private static void assertWritesComeFirst(List<Event> drawn) {
        Set<String> seen = new HashSet<>();
        Map<ClientCall.Item, String> unwritten = new HashMap<>();
        for (Event event : drawn) {
            if (event instanceof Event.Notified watch) {
                seen.add(watch.type() + watch.path());
            } else if (event instanceof Event.Requested request && request.ok()) {
                if (request.operation().equals("delete") && request.path().matches(".*\\d{10}")) {
                    assertThat(seen).doesNotContain("NodeDeleted" + request.path());
                } else if (request.operation().equals("create")) {
                    String path = request.path().replaceFirst("[^/]*$", "") + request.reply();
                    assertThat(path.equals(request.path()) || !seen.contains(path))
                            .as("%s", request)
                            .isTrue();
                    seen.remove("NodeDeleted" + path);
                } else if (request.operation().equals("getChildren")) {
                    seen.addAll(children(request));
                } else if (request.operation().equals("produce")) {
                    unwritten.values().removeIf(request.worker()::equals);
                }
            } else if (event instanceof Event.ClientCalled called
                    && called.call().isAnyOf("send")) {
                called.call().records().forEach(each -> unwritten.put(each, called.worker()));
            } else if (event instanceof Event.ClientCalled called
                    && called.call().isAnyOf("poll")) {
                assertThat(called.call().records()).noneMatch(unwritten::containsKey);
            }
        }
    }

    private static List<String> children(Event.Requested request) {
        return Stream.of(request.reply().split("[\\[\\], ]+", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> request.path() + "/" + name)
                .toList();
    }

    private static void assertStateAgrees(FailurePage page) {
        List<Row> rows = page.diagram().rows();
        for (int step = 0; step < rows.size(); step++) {
            Map<String, String> now = znodes(page, step);
            Event event = rows.get(step).event().orElse(null);
            String where = "step %d: %s in %s".formatted(step, event, now);
            if (event instanceof Event.Notified watch && !watch.path().isEmpty()) {
                assertThat(followsAChange(page, step, watch)).as(where).isTrue();
            } else if (event instanceof Event.Requested request
                    && !request.path().isEmpty()) {
                // The lesson on sync is about a follower whose replies are stale.
                assertThat(agrees(request, now) || page.exercise().equals("zookeeper/sync"))
                        .as(where)
                        .isTrue();
            } else if (event instanceof Event.ClientCalled poll && poll.call().isAnyOf("poll")) {
                assertThat(shown(page, step).map(StatePanel.Shown::key))
                        .as(where)
                        .containsAll(poll.call().records().stream()
                                .filter(any -> poll.call().times() == 1)
                                .map(each ->
                                        "%s-%d %012drecord".formatted(each.topic(), each.partition(), each.offset()))
                                .toList());
            }
        }
    }

    /** Whether the drawing has a change of that znode, or below it, since the client last set the watch. */
    private static boolean followsAChange(FailurePage page, int step, Event.Notified watch) {
        for (int earlier = step - 1; earlier >= 0; earlier--) {
            Row row = page.diagram().rows().get(earlier);
            if (row.event().orElse(null) instanceof Event.Requested request
                    && request.watch()
                    && request.worker().equals(watch.worker())
                    && request.path().equals(watch.path())
                    && request.operation().equals("getChildren") == watch.type().equals("NodeChildrenChanged")) {
                return false;
            }
            // Writes of the lab's that share a step may undo each other.
            boolean hasWritesOfLab = row.marks().stream()
                            .filter(mark -> mark.isArrow() && mark.from().kind() == Lane.Kind.WORKBOOK)
                            .count()
                    > 1;
            if (hasWritesOfLab
                    || !subtree(page, earlier, watch.path()).equals(subtree(page, earlier - 1, watch.path()))) {
                return true;
            }
        }
        return false;
    }

    private static Map<String, String> subtree(FailurePage page, int step, String path) {
        Map<String, String> znodes = znodes(page, step);
        znodes.keySet().removeIf(each -> !each.startsWith(path));
        return znodes;
    }

    private static boolean agrees(Event.Requested request, Map<String, String> znodes) {
        String path = request.path();
        if (znodes.keySet().stream().noneMatch(path::startsWith)) {
            // The state has only the case's own subtree.
            return true;
        }
        return switch (request.operation() + " " + (request.ok() ? "ok" : request.reply())) {
            case "getData ok", "exists ok" ->
                znodes.containsKey(path)
                        && (request.reply().equals("found") || request.reply().endsWith(znodes.get(path)));
            case "getChildren ok" -> hasChildren(request, znodes);
            case "create ok" -> znodes.containsKey(path.replaceFirst("[^/]*$", "") + request.reply());
            case "create NodeExists", "setData ok" -> znodes.containsKey(path);
            case "delete ok", "delete NoNode", "getData NoNode", "exists NoNode", "getChildren NoNode" ->
                !znodes.containsKey(path);
            default -> true;
        };
    }

    /** A long reply is recorded only up to an ellipsis, which may cut its last name. */
    private static boolean hasChildren(Event.Requested request, Map<String, String> znodes) {
        List<String> listed = children(request);
        Set<String> shown = znodes.keySet().stream()
                .filter(each -> each.matches(Pattern.quote(request.path()) + "/[^/]+"))
                .collect(Collectors.toSet());
        if (request.reply().endsWith("…")) {
            return shown.containsAll(listed.subList(0, listed.size() - 1));
        }
        return shown.equals(Set.copyOf(listed));
    }

    private static Stream<StatePanel.Shown> shown(FailurePage page, int step) {
        return page.state().stream().filter(each -> each.isAt(step));
    }

    /** Their versions by their paths, from the indented list that the page shows. */
    private static Map<String, String> znodes(FailurePage page, int step) {
        Map<String, String> versions = new TreeMap<>();
        List<String> names = new ArrayList<>();
        for (StateItem item : shown(page, step).map(StatePanel.Shown::item).toList()) {
            if (item.kind() == StateItem.Kind.ZNODE) {
                names.subList(item.depth(), names.size()).clear();
                names.add(item.name());
                versions.put(
                        String.join("/", names),
                        item.tags().stream()
                                .map(StateItem.Tag::text)
                                .filter(text -> text.matches("v\\d+"))
                                .findFirst()
                                .orElse("v0"));
            }
        }
        return versions;
    }
}
