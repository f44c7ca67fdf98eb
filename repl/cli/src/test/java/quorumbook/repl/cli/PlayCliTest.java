package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlayCliTest extends Listening {
    private final List<String> opened = new ArrayList<>();

    private int run(String line) {
        return Quorumbook.run(line.split(" "), (runtime, start) -> {
            opened.add(start.playground().orElseThrow().describe());
            return 0;
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            play                              ~ 3 ZooKeeper servers and one Kafka broker
            play zookeeper --servers 1        ~ one ZooKeeper server
            play kafka --brokers=3            ~ 3 Kafka brokers and one controller
            play kafka --brokers 3 --controllers 0 ~ 3 Kafka brokers
            play --servers 5 both --brokers 2 ~ 5 ZooKeeper servers and 2 Kafka brokers and one controller
            """)
    void theArgumentsDescribeTheCluster(String line, String cluster) {
        assertThat(run(line)).isZero();
        assertThat(opened).containsExactly(cluster);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            play redis                 ~ The playgrounds are zookeeper, kafka and both
            play --servers 0           ~ --servers takes a number from 1 to 5, not '0'
            play --brokers 6           ~ --brokers takes a number from 1 to 5
            play --brokers many        ~ --brokers takes a number from 1 to 5
            play kafka --servers 3     ~ use --brokers
            play zookeeper --brokers 3 ~ use --servers
            play --runtime typo        ~ There is no runtime
            """)
    void wrongArgumentsAreWrongUsageAndStartNothing(String line, String message) {
        assertThat(run(line)).isEqualTo(Quorumbook.USAGE);
        assertThat(said()).contains(message);
        assertThat(opened).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"play lost-records --web --port 8111", "--web --port 8111 play kafka", "--web play --port 8111"})
    void thePageOpensWhereverItsOptionsStand(String line) {
        int code = Quorumbook.run(line.split(" "), (runtime, start) -> {
            opened.add(start.opensPage() + " " + start.port().orElseThrow());
            return 0;
        });

        assertThat(code).as(said()).isZero();
        assertThat(opened).containsExactly("true 8111");
    }

    @Test
    void shellCompletionKnowsTheKindsAndOptions() {
        for (String shell : List.of("bash", "fish")) {
            said.reset();
            run("completion " + shell);
            assertThat(said()).contains("play", "brokers").containsPattern("zookeeper\\W+kafka\\W+both");
        }
    }
}
