package quorumbook.agent.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressGuardTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            localhost:2181             ~ 127.0.0.1:2181,127.0.0.1:12000 ~ true
            localhost                  ~ 127.0.0.1:2181                 ~ true
            PLAINTEXT://localhost:9092 ~ 127.0.0.1:9092                 ~ true
            127.0.0.1:19092            ~ 127.0.0.1:19092                ~ true
            localhost:2182             ~ 127.0.0.1:2181,127.0.0.1:12182 ~ false
            localhost                  ~ 127.0.0.1:12181                ~ false
            kafka:9092                 ~ 127.0.0.1:9092                 ~ false
            zookeeper:2181             ~ 127.0.0.1:2181                 ~ false
            """)
    void aTutorialsAddressIsAllowedOnlyIfAServerOfTheLabListensThere(String address, String lab, boolean allowed) {
        assertThat(AddressGuard.isAmong(address, lab)).isEqualTo(allowed);
    }
}
