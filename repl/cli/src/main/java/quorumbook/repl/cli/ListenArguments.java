package quorumbook.repl.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.net.ListenOptions;

/** Parses {@code --listen}, {@code --port} and {@code --advertise}, for the classroom and for the grading queue's embedded broker. */
final class ListenArguments {
    static final String LOOPBACK = "127.0.0.1";

    private ListenArguments() {}

    /** @throws picocli.CommandLine.ParameterException if one of the three options is invalid */
    static ListenOptions parse(String listen, Optional<Integer> port, Optional<String> advertise, CommandSpec spec) {
        if (port.filter(number -> number < 0 || number > Invitation.MAX_PORT).isPresent()) {
            throw Usage.wrong(spec, "--port takes a number from 0 to " + Invitation.MAX_PORT + ".");
        }
        if (advertise.filter(host -> !Invitation.isHost(host)).isPresent()) {
            throw Usage.wrong(
                    spec,
                    "--advertise takes a host name or an address, without a port; write an IPv6 address in brackets.");
        }
        try {
            return new ListenOptions(InetAddress.getByName(listen), port, advertise);
        } catch (UnknownHostException e) {
            throw Usage.wrong(
                    spec,
                    "--listen takes an address of this machine, or 0.0.0.0 for all, but got '" + listen
                            + "'. The port goes in --port.");
        }
    }

    /** Returns complete lines of advice if clients may not reach the printed address, and otherwise an empty string. */
    static String connectionAdvice(ListenOptions options, String clientNoun) throws IOException {
        return connectionAdvice(options, clientNoun, System.getProperty("os.version", ""));
    }

    static String connectionAdvice(ListenOptions options, String clientNoun, String kernel) throws IOException {
        if (options.advertise().isEmpty() && kernel.contains("microsoft-standard")) {
            return """
                    Under WSL 2, %s on other machines cannot reach this address by default.
                    Forward the port with netsh interface portproxy, and give the Windows
                    address with --advertise.
                    """.formatted(clientNoun);
        }
        List<String> addresses =
                options.advertise().isEmpty() && options.address().isAnyLocalAddress()
                        ? ListenOptions.networkAddresses()
                        : List.of();
        return addresses.size() < 2
                ? ""
                : "This machine has the addresses " + String.join(", ", addresses) + ".\nIf " + clientNoun
                        + " cannot connect, name the one of their network with --listen.\n";
    }
}
