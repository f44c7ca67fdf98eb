package quorumbook.labs.kafka.acks;

import static quorumbook.labs.kit.Verdicts.unknown;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Waited;
import quorumbook.labs.history.invariant.NoAcknowledgedRecordLost;
import quorumbook.labs.history.invariant.SentRecords;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;

/**
 * The recorded events of one round, in which the leader is killed once.
 *
 * @param until the events from the trial's start to this round's end, since a record from an earlier round may be lost in this round
 * @param within the events of this round only
 */
record Round(int number, Evidence until, Evidence within) {
    /** Two {@linkplain #wasEffective effective} rounds: one with a small producer buffer, and one that kills the new leader. */
    static final int EFFECTIVE_ROUNDS_NEEDED = 2;

    /** How many {@linkplain #wasEffective ineffective} rounds are tolerated before the trial gives up. */
    static final int MAX_INEFFECTIVE = 2;

    static final String LOSS_MESSAGE =
            "In round {0}, the check paused both followers. Your program reported {1} of its records as acknowledged. {2} The new leader lacks {3} of the reported records";

    static final Note<Long> NUMBER = Note.number("round");
    static final Note<String> STILL_RUNNING_AFTER_KILL = Note.text("silent after the leader's death");

    /** Records how much CPU time was available to the program while the followers were paused. */
    static final Note<String> SENDING = Note.text("sending under the fault");

    static final Note<SendOutcomes> SEND_OUTCOMES = new Note<>("fates", SendOutcomes::parse, SendOutcomes::toString);

    /** The outcomes that a worker's producers had delivered when {@code send} ended. {@code completed} counts the records with an outcome. */
    record SendOutcomes(String sender, int records, int completed, int acknowledged) {
        private static final Pattern STORED = Pattern.compile("(.+): (\\d+) records, (\\d+) told, (\\d+) acknowledged");

        private static SendOutcomes parse(String text) {
            MatchResult found = STORED.matcher(text).results().findFirst().orElseThrow();
            return new SendOutcomes(
                    found.group(1),
                    Integer.parseInt(found.group(2)),
                    Integer.parseInt(found.group(3)),
                    Integer.parseInt(found.group(4)));
        }

        @Override
        public String toString() {
            return Message.of("{0}: {1} records, {2} told, {3} acknowledged", sender, records, completed, acknowledged);
        }
    }

    static List<Round> all(Evidence trial) {
        List<Event> events = trial.history().events();
        List<Event.Noted> roundStarts = trial.events(NUMBER);
        List<Round> rounds = new ArrayList<>();
        for (int at = 0; at < roundStarts.size() && NUMBER.read(roundStarts.get(at)) == at + 1; at++) {
            int end = at + 1 < roundStarts.size() ? events.indexOf(roundStarts.get(at + 1)) : events.size();
            rounds.add(new Round(at + 1, trial.part(0, end), trial.part(events.indexOf(roundStarts.get(at)), end)));
        }
        return rounds;
    }

    /** Passes if the program reported exactly the acknowledged records, and none of them was lost. */
    Verdict verdict() {
        String topic = until.given("topic");
        Verdict survivalVerdict = SentRecords.of(within.history(), topic).isEmpty()
                ? unknown("{0} was not read after the leader had died in round {1}", topic, number)
                : until.satisfies(new NoAcknowledgedRecordLost(topic, AcksScript.RECORDS_WITHOUT_FAULTS));
        if (survivalVerdict instanceof Verdict.Fail lost) {
            return new Verdict.Fail(
                    Message.of("every record that send reported is in {0}", topic),
                    describeLoss(topic),
                    lost.see(),
                    lost.events());
        }
        // This note is missing if the program uses transactions, or sends values that are neither strings nor bytes.
        for (Event.Noted noted : within.events(SEND_OUTCOMES)) {
            SendOutcomes outcomes = SEND_OUTCOMES.read(noted);
            if (outcomes.completed() < outcomes.records()) {
                return within.expected("send sends every record, and returns when the outcome of each is known")
                        .at(noted)
                        .actual("it ended when some were still in flight, or not sent yet");
            }
            if (outcomes.acknowledged()
                    > within.all(Event.Invoked.class).stream()
                            .filter(send -> send.client().equals(outcomes.sender()))
                            .count()) {
                return within.expected("send reports every record that was acknowledged, also when the leader dies")
                        .at(noted)
                        .actual("some were acknowledged, and it did not report them");
            }
        }
        return survivalVerdict;
    }

    /** Describes the events of this round in order. The surviving worker may report records after the leader was killed. */
    private String describeLoss(String topic) {
        Instant killed = within.all(Event.Inflicted.class).stream()
                .filter(fault -> fault.proofs().stream().anyMatch(proof -> Verb.of(proof) == Verb.KILLED))
                .map(Event::at)
                .findFirst()
                .orElse(Instant.MAX);
        List<Event.Invoked> reports = within.all(Event.Invoked.class).stream()
                .filter(send -> send.request().target().equals(topic))
                .toList();
        long late =
                reports.stream().filter(report -> report.at().isAfter(killed)).count();
        String kill = late == 0
                ? Message.of("Then the check killed the leader.")
                : Message.of("Then the check killed the leader, and your program reported {0} more.", late);
        return Message.of(
                LOSS_MESSAGE,
                number,
                reports.size() - late,
                kill,
                SentRecords.of(until.history(), topic).orElseThrow().lost().size());
    }

    /** The topic of the reference producer with this acks setting. */
    String referenceTopic(String acks) {
        return ReferenceProducers.topic(acks, until.whole().find(Trial.NUMBER).orElse(""), number);
    }

    int lost(String acks) {
        return SentRecords.of(within.history(), referenceTopic(acks))
                .map(sent -> sent.lost().size())
                .orElse(0);
    }

    int acknowledged(String acks) {
        return SentRecords.of(within.history(), referenceTopic(acks))
                .map(sent -> sent.acknowledged().size())
                .orElse(0);
    }

    /** The number of the reference producer's sends that failed or timed out. */
    int unacknowledged(String acks) {
        return SentRecords.of(within.history(), referenceTopic(acks))
                .map(sent -> sent.sends().size() - sent.acknowledged().size())
                .orElse(0);
    }

    /**
     * Whether the round lost records with acks=1, and the program ended and was not starved of CPU. A program that is still running may yet
     * report a lost record.
     */
    boolean wasEffective() {
        // A program that was starved of CPU may have sent nothing before the fault was over.
        boolean starved = within.events(SENDING).stream()
                .anyMatch(noted -> noted.inVain().flatMap(Waited::doubt).isPresent());
        return lost("1") > 0 && !within.has(STILL_RUNNING_AFTER_KILL) && !starved;
    }
}
