package quorumbook.labs.kafka.databaseoffsets;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.OrdinaryTopic;
import quorumbook.labs.kit.Trait;

/** Gives the learner's consumer varied accounts, amounts and offsets: while nothing fails, with a crash, and with a zombie. */
final class OrdinaryScenarios {
    /**
     * One fetch returns at most 1 MB of a partition, so two headers of this size end a poll early. More than 500 payments would do that too,
     * but the reports of their statements could reach the sandbox's output limit.
     */
    private static final int LARGE_HEADER_BYTES = 600_000;

    private static final String LAST_ACCOUNT = "zoe";

    private OrdinaryScenarios() {}

    static void addAll(Case run) throws Exception {
        new AddPaymentsScenarios(run, write(run)).addWaitingPayments();
    }

    static void crashAtLastPayment(Case run) throws Exception {
        new AddPaymentsScenarios(run, write(run)).crashAt(LAST_ACCOUNT);
    }

    /** A total that returns to its old value does not show a zombie that its payment has been added. */
    static void pauseAtRefundedPayment(Case run) throws Exception {
        String second = run.data().has("a payment is refunded in full") ? "-50" : "70";
        OrdinaryData tidyOffsets = run.data().without(Trait.HIGH_OFFSETS, Trait.OFFSET_GAP);
        OrdinaryTopic topic = new OrdinaryTopic(
                run,
                tidyOffsets,
                2,
                empty -> List.of(
                        new ProducerRecord<>(empty.name(), 0, LAST_ACCOUNT, "50"),
                        new ProducerRecord<>(empty.name(), 0, LAST_ACCOUNT, second),
                        // Without a further payment, the totals would be right before the consumer starts.
                        new ProducerRecord<>(empty.name(), 0, "ana", "30")));
        new AddPaymentsScenarios(run, new Payments(run, topic, 1_000)).pauseAt(LAST_ACCOUNT);
    }

    private static Payments write(Case run) throws Exception {
        OrdinaryData data = run.data().without(Trait.MANY_NAMES);
        OrdinaryTopic topic = new OrdinaryTopic(run, data, 2, empty -> draw(data, empty.name()));
        // The opening total depends on the seed, and equals no amount, so that a failure is not traced to the wrong
        // record.
        return new Payments(run, topic, 1_000 * data.numbers().get(0));
    }

    private static List<ProducerRecord<String, String>> draw(OrdinaryData data, String topic) {
        List<ProducerRecord<String, String>> payments = new ArrayList<>();
        List<String> accounts = new ArrayList<>(data.names());
        if (data.has("the account {0} has an apostrophe", OrdinaryData.quoted("o'neil"))) {
            accounts.add("o'neil");
        }
        for (String account : accounts) {
            payments.add(new ProducerRecord<>(topic, 0, account, Integer.toString(100 * (payments.size() + 1))));
        }
        for (long amount : data.numbers()) {
            payments.add(new ProducerRecord<>(topic, 0, accounts.get(0), Long.toString(amount)));
        }
        if (!data.has(Trait.EMPTY_PARTITION)) {
            payments.add(new ProducerRecord<>(topic, 1, "ben", "20"));
        }
        for (String account : List.of("ana", LAST_ACCOUNT)) {
            ProducerRecord<String, String> payment = new ProducerRecord<>(topic, 0, account, "30");
            if (data.has("more records wait than one poll returns")) {
                payment.headers().add("receipt", new byte[LARGE_HEADER_BYTES]);
            }
            payments.add(payment);
        }
        return payments;
    }
}
