package quorumbook.labs.cluster.config;

import java.util.List;
import java.util.Map;

/**
 * The files and options that a server needs before it starts.
 *
 * @param name {@code zoo.cfg} or {@code server.properties}
 * @param text the content of that file, which the learner is shown
 * @param logName the file name of the log configuration
 * @param logText the content of the log configuration
 * @param data the files in the data folder before the first start and after a wipe, by name
 * @param jvmOptions the options that the exercise adds to the server's command line
 */
public record NodeFiles(
        String name, String text, String logName, String logText, Map<String, byte[]> data, List<String> jvmOptions) {
    public NodeFiles {
        data = Map.copyOf(data);
        jvmOptions = List.copyOf(jvmOptions);
    }
}
