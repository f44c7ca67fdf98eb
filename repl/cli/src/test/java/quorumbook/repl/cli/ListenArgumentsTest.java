package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.repl.net.ListenOptions;

class ListenArgumentsTest {
    private static final String WSL = "5.15.167.4-microsoft-standard-WSL2";

    @Test
    void underWslTheTeacherIsWarnedUntilAnAddressIsAdvertised() throws IOException {
        assertThat(advice(WSL, Optional.empty())).contains("netsh interface portproxy", "--advertise");
        assertThat(advice(WSL, Optional.of("teacher.example"))).isEmpty();
        assertThat(advice("6.1.0-28-amd64", Optional.empty())).doesNotContain("WSL");
    }

    private static String advice(String kernel, Optional<String> advertise) throws IOException {
        return ListenArguments.connectionAdvice(
                new ListenOptions(InetAddress.getByName("0.0.0.0"), Optional.empty(), advertise), "learners", kernel);
    }
}
