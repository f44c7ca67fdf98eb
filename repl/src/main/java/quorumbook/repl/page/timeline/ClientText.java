package quorumbook.repl.page.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.ClientCall;
import quorumbook.labs.output.ClientSettings;
import quorumbook.labs.output.ThreadState;
import quorumbook.labs.text.Texts;

/** Describes the workers' Kafka clients, their calls and their threads. */
final class ClientText {
    /** The agent notes no more calls of one worker. */
    private static final int MAX_CALLS = 2_000;

    private ClientText() {}

    /** One text for each distinct client. Workers are named if their clients of one type differ. */
    static List<String> settings(List<Event.ClientCreated> clients, Given given) {
        boolean transactional = clients.stream()
                .anyMatch(each -> each.client().value("transactional.id").isPresent());
        long groups = clients.stream()
                .flatMap(each -> each.client().value("group.id").stream())
                .distinct()
                .count();
        ShortNames names = new ShortNames(clients.stream()
                .flatMap(each -> each.client().settings().stream())
                .map(ClientSettings.Setting::value));
        Map<ClientSettings.Type, Map<String, Event.ClientCreated>> byType = new TreeMap<>();
        for (Event.ClientCreated each : clients) {
            List<String> shown = each.client().settings().stream()
                    .filter(setting -> setting.name().equals("group.id")
                            ? groups > 1 || given.values().values().stream().noneMatch(setting.value()::contains)
                            : isWorthShowing(each.client().type(), setting, transactional))
                    .map(setting -> describe(setting, names))
                    .toList();
            if (!shown.isEmpty() || each.client().type() != ClientSettings.Type.ADMIN) {
                byType.computeIfAbsent(each.client().type(), type -> new LinkedHashMap<>())
                        .putIfAbsent(
                                shown.isEmpty() ? Message.of("the default settings") : Texts.join(", ", shown), each);
            }
        }
        List<String> texts = new ArrayList<>();
        byType.values()
                .forEach(ofType -> ofType.forEach((text, first) -> texts.add(
                        ofType.size() == 1
                                ? Message.of("{0}: {1}", name(first.client().type()), text)
                                : Message.of(
                                        "{0} of {1}: {2}", name(first.client().type()), first.worker(), text))));
        return texts;
    }

    /** What the program has changed, and the defaults that lose or skip records unless it does. */
    private static boolean isWorthShowing(
            ClientSettings.Type type, ClientSettings.Setting setting, boolean transactional) {
        if (setting.origin() == ClientSettings.Origin.PROGRAM) {
            return !setting.name().equals("bootstrap.servers")
                    && !setting.value().startsWith("class org.apache.kafka.common.serialization.String");
        }
        return setting.origin() == ClientSettings.Origin.DEFAULT
                && switch (setting.name()) {
                    case "enable.auto.commit", "auto.offset.reset" -> type == ClientSettings.Type.CONSUMER;
                    case "isolation.level" -> transactional;
                    case "share.acknowledgement.mode" -> type == ClientSettings.Type.SHARE_CONSUMER;
                    default -> false;
                };
    }

    private static String describe(ClientSettings.Setting setting, ShortNames names) {
        String value = names.apply(setting.value().replaceAll("(class )?org\\.apache\\.kafka\\.([a-z]+\\.)+", ""));
        return setting.origin() == ClientSettings.Origin.DEFAULT
                ? Message.of("{0}={1} (default)", setting.name(), value)
                : setting.name() + "=" + value;
    }

    private static String name(ClientSettings.Type type) {
        return switch (type) {
            case PRODUCER -> "KafkaProducer";
            case CONSUMER -> "KafkaConsumer";
            case SHARE_CONSUMER -> "KafkaShareConsumer";
            case ADMIN -> "Admin";
        };
    }

    /** Counts the calls of each line by how they ended, the failed ones first. */
    static List<String> summary(List<Event.ClientCalled> calls) {
        Map<ClientCall.Key, Event.ClientCalled> similar = new LinkedHashMap<>();
        calls.forEach(each -> similar.merge(each.call().similarity(), each, Event.ClientCalled::followedBy));
        boolean isPartial =
                calls.stream().mapToLong(each -> each.call().times()).sum() >= MAX_CALLS / 2;
        return similar.values().stream()
                .map(Event.ClientCalled::call)
                .sorted(Comparator.comparing(call -> call.state() != ClientCall.State.FAILED))
                .map(call -> Message.of(
                        isPartial && call.times() > 1 ? "at least {0} × {1}" : "{0} × {1}",
                        call.times(),
                        outcome(call, located(call, call.operation()))))
                .toList();
    }

    static String call(ClientCall call) {
        String text = OutputText.cut(call.operation() + " " + call.details(), Integer.MAX_VALUE)
                .strip();
        String once = outcome(call, located(call, text));
        return call.times() == 1 ? once : Message.of("{0} × {1}", call.times(), once);
    }

    private static String located(ClientCall call, String text) {
        return call.source()
                .filter(line -> line.line() > 0)
                .map(line -> Message.of("{0} (line {1})", text, line.line()))
                .orElse(text);
    }

    private static String outcome(ClientCall call, String text) {
        String error = OutputText.cut(call.error(), Integer.MAX_VALUE);
        return switch (call.state()) {
            case OK -> text;
            case PENDING -> Message.of("{0} had no result yet", text);
            case FAILED ->
                // A send that has thrown has no metadata.
                call.is("send") && !call.records().isEmpty()
                        ? Message.of("{0} completed with offset -1 and {1}", text, error)
                        : Message.of("{0} failed: {1}", text, error);
        };
    }

    /** A poll is where a consumer should be, so its line is left out. */
    static String thread(String workers, ThreadState thread, int width) {
        if (thread.method().endsWith("Consumer.poll")) {
            return Message.of("{0}: in {1}", workers, OutputText.cut(thread.method(), width));
        }
        String frame = OutputText.frame(thread.frames().get(0), width);
        return thread.method().isEmpty()
                ? Message.of("{0}: running at {1}", workers, frame)
                : Message.of("{0}: in {1} at {2}", workers, OutputText.cut(thread.method(), width), frame);
    }
}
