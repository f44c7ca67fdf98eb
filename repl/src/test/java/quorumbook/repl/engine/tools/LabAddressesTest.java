package quorumbook.repl.engine.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabAddressesTest {
    private static final String LAB = "127.0.0.1:40001,127.0.0.1:40002";

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            --bootstrap-server ~ 127.0.0.1:9092                   ~ 127.0.0.1:40001,127.0.0.1:40002
            --bootstrap-server ~ kafka2:9092                      ~ 127.0.0.1:40002
            --bootstrap-server ~ 127.0.0.1:40002                  ~ 127.0.0.1:40002
            --producer-props   ~ bootstrap.servers=localhost:9092 ~ bootstrap.servers=127.0.0.1:40001,127.0.0.1:40002
            --topic            ~ localhost:9092                   ~ localhost:9092
            """)
    void aKafkaToolGetsTheLabsBrokers(String option, String typed, String meant) {
        assertThat(LabAddresses.inKafkaArgument(option, typed, LAB)).isEqualTo(meant);
    }

    @Test
    void aChrootPathStays() {
        assertThat(LabAddresses.inConnectString("localhost:2181/app", LAB)).isEqualTo(LAB + "/app");
    }
}
