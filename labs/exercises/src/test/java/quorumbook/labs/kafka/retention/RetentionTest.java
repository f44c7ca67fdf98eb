package quorumbook.labs.kafka.retention;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Judging;

class RetentionTest {
    @ParameterizedTest
    @CsvSource({
        "old-clicks-expire, 23, '', FAIL",
        "old-clicks-expire, 28, '', UNKNOWN",
        "customer-is-deleted, 1, '', FAIL",
        "customer-is-deleted, 3, '', UNKNOWN",
        "customer-is-deleted, 3, an address, FAIL"
    })
    void aMissingRecordIsChargedOnlyIfItCannotHaveExpired(
            String check, int hours, String valuesOfCustomer, Verdict.Outcome expected) {
        Retention lab = new Retention();
        History history = new History(
                lab.given(1),
                List.of(
                        Clicks.RETENTION.event(EPOCH, Clicks.THREE_DAYS_MILLIS),
                        Clicks.FIRST_OFFSET.event(EPOCH, 9L),
                        Addresses.TOMBSTONE_RETENTION.event(
                                EPOCH, Duration.ofHours(2).toMillis()),
                        Addresses.DELETED_CUSTOMER_VALUES.event(
                                EPOCH, valuesOfCustomer.lines().toList()),
                        Retention.AGE.event(EPOCH, Duration.ofHours(hours).toMillis())));

        assertThat(Judging.verdict(lab, check, history).outcome()).isEqualTo(expected);
    }
}
