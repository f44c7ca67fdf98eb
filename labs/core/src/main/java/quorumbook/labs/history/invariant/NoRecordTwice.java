package quorumbook.labs.history.invariant;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.invariant.SentRecords.Content;
import quorumbook.labs.text.Texts;

/**
 * No record is in the topic more often than it was sent. A record whose send was refused must not be there at all.
 *
 * @param least how many different records must have been acknowledged and found
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record NoRecordTwice(String topic, int least) implements Invariant {
    public NoRecordTwice {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "records that were acknowledged and found");
    }

    @Override
    public Judgement look(History history) {
        Optional<SentRecords> lastRead = SentRecords.of(history, topic);
        if (lastRead.isEmpty()) {
            return new Judgement.CannotTell(Texts.of("nobody read {0} afterwards", topic));
        }
        Map<Content, List<Operation>> sendsByContent = new LinkedHashMap<>();
        lastRead.get()
                .sends()
                .forEach(send -> sendsByContent
                        .computeIfAbsent(Content.of(send), content -> new ArrayList<>())
                        .add(send));
        return judge(lastRead.get(), sendsByContent);
    }

    private Judgement judge(SentRecords records, Map<Content, List<Operation>> sendsByContent) {
        Map<Content, Integer> counts = records.counts();
        List<String> tooOften = new ArrayList<>();
        List<Integer> eventIndices = new ArrayList<>();
        int checked = 0;
        for (Map.Entry<Content, List<Operation>> each : sendsByContent.entrySet()) {
            int found = counts.getOrDefault(each.getKey(), 0);
            long allowed =
                    each.getValue().stream().filter(Operation::mayHaveHappened).count();
            checked += found > 0 && each.getValue().stream().anyMatch(Operation::isOk) ? 1 : 0;
            if (found > allowed) {
                tooOften.add(Texts.of(
                        "{0} times, sent {1}: {2}",
                        found, allowed, each.getValue().get(0).request()));
                each.getValue().forEach(send -> eventIndices.add(send.invoked()));
            }
        }
        if (!tooOften.isEmpty()) {
            eventIndices.add(records.index());
            return new Judgement.Broken(
                    "no record more often than it was sent",
                    Texts.of("{0} are: {1}", tooOften.size(), MinimumEvidence.summarize(tooOften)),
                    eventIndices);
        }
        int checkedTotal = checked;
        return minimum(least)
                .cannotTellIfBelow(checkedTotal)
                .orElseGet(() -> new Judgement.Holds(
                        Texts.of("none of {0} records is in {1} more often than sent", checkedTotal, topic)));
    }
}
