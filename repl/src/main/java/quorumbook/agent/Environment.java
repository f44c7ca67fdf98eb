package quorumbook.agent;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The addresses and the given values of a program, as {@link Op#CONNECT} carries them. */
record Environment(String connectString, String bootstrapServers, Map<String, String> values) {
    static Environment read(DataInputStream in) throws IOException {
        String connectString = Text.read(in);
        String bootstrapServers = Text.read(in);
        Map<String, String> values = new LinkedHashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(Text.read(in), Text.read(in));
        }
        return new Environment(connectString, bootstrapServers, values);
    }
}
