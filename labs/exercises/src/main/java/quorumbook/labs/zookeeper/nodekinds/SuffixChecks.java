package quorumbook.labs.zookeeper.nodekinds;

import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Prediction;

/** Judges the learner's predictions of sequence numbers. Each must be made at the right step, and before the znode is created. */
final class SuffixChecks {
    static final String NUMBERED_BY_HAND = "{0} was numbered by hand: the server would have given out {1}";
    static final String NOTHING_CREATED_YET = "nothing has been created since";

    private SuffixChecks() {}

    static Verdict afterDelete(Evidence evidence) {
        Prediction<Long> prediction = NodeKinds.AFTER_DELETE.readAtStep(
                evidence, each -> Siblings.of(evidence).wasTriedAfterDelete(each));
        Siblings siblings = Siblings.of(evidence);
        int last = Siblings.creationsAt(prediction.event()) - 1;
        Failure failure =
                failure(prediction, "you answer when the last znode created was sequential and has been deleted");
        if (last >= siblings.setUpCreations()) {
            String name = siblings.nameOfCreation(last).orElseThrow();
            if (!siblings.isSequential(last)) {
                return failure.actual("the last one then was {0}, which is not sequential", name);
            }
            if (Siblings.existedAt(prediction.event(), name)) {
                return failure.actual("{0} was still there then", name);
            }
        }
        return compare(prediction, siblings, last + 1);
    }

    static Verdict afterPlain(Evidence evidence) {
        Prediction<Long> prediction = NodeKinds.AFTER_PLAIN.readAtStep(
                evidence, each -> Siblings.of(evidence).wasTriedAfterPlain(each));
        Siblings siblings = Siblings.of(evidence);
        int last = Siblings.creationsAt(prediction.event()) - 1;
        Failure failure = failure(prediction, "you answer when the last znode created was a plain one");
        if (last < siblings.setUpCreations()) {
            return failure.actual("nothing had been created since the lab's own last znode, a sequential one");
        }
        return siblings.isSequential(last)
                ? failure.actual(
                        "the last one then was {0}, a sequential one",
                        siblings.nameOfCreation(last).orElseThrow())
                : compare(prediction, siblings, last + 1);
    }

    private static Verdict compare(Prediction<Long> prediction, Siblings siblings, int next) {
        Failure failure = failure(prediction, "you create a sequential znode next, after your answer");
        Optional<String> name = siblings.nameOfCreation(next);
        if (name.isEmpty()) {
            return failure.actual(NOTHING_CREATED_YET);
        }
        if (siblings.isNumberedByHand(next)) {
            return failure.actual(NUMBERED_BY_HAND, name.get(), Siblings.suffix(next));
        }
        return siblings.isSequential(next)
                ? prediction.compare(
                        (long) next, "{0}: {1} znodes had been created under this parent before it", name.get(), next)
                : failure.actual("{0} was created, which is not sequential", name.get());
    }

    private static Failure failure(Prediction<Long> prediction, String expected) {
        return prediction
                .evidence()
                .expected(expected)
                .see("zk ls {0}", prediction.evidence().given("parent"))
                .at(prediction.event());
    }
}
