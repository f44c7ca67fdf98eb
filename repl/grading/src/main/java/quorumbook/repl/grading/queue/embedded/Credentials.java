package quorumbook.repl.grading.queue.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import quorumbook.repl.file.PrivateFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.tls.ServerIdentity;

/**
 * The embedded broker's certificate and the workers' password. They persist, so that worker.properties is copied to a worker only once.
 *
 * @param folder the folder that stores them, which only its owner can read
 */
record Credentials(Path folder, String keyStorePassword, String workerPassword, String certificate) {
    static final String WORKER = "worker";

    /** Loads the credentials from the folder, and generates those that are missing. */
    static Credentials in(Path folder) throws IOException, InterruptedException {
        PrivateFiles.folder(folder);
        String keyStorePassword = secret(folder.resolve("keystore.password"));
        Credentials credentials = new Credentials(
                folder,
                keyStorePassword,
                secret(folder.resolve("worker.password")),
                ServerIdentity.loadOrCreate(keyStore(folder), keyStorePassword).certificatePem());
        PrivateFiles.write(
                credentials.workerFile(), credentials.workerFileText().getBytes(UTF_8));
        return credentials;
    }

    private static String secret(Path file) throws IOException {
        if (!Files.exists(file)) {
            PrivateFiles.write(file, Secrets.create().getBytes(UTF_8));
        }
        String secret = StoredFile.text(file).strip();
        if (!secret.matches("[\\w-]{16,}")) {
            throw new IOException(file + " does not hold a generated password");
        }
        return secret;
    }

    private static Path keyStore(Path folder) {
        return folder.resolve("broker.p12").toAbsolutePath();
    }

    Path keyStore() {
        return keyStore(folder);
    }

    Path workerFile() {
        return folder.resolve("worker.properties");
    }

    /** The Kafka settings for a client. The client trusts only this certificate, so it does not need to verify the host name. */
    Map<String, String> clientSettings(String user, String password) {
        return Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", jaasConfig("username=\"%s\" password=\"%s\"".formatted(user, password)),
                "ssl.endpoint.identification.algorithm", "",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", certificate);
    }

    static String jaasConfig(String options) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required " + options + ";";
    }

    private String workerFileText() {
        return new TreeMap<>(clientSettings(WORKER, workerPassword))
                .entrySet().stream()
                        .map(setting ->
                                setting.getKey() + "=" + setting.getValue().replace("\n", " \\\n  ") + "\n")
                        .collect(Collectors.joining(
                                "",
                                "# For quorumbook worker --command-config. Whoever has this file can read submissions and forge grades.\n",
                                ""));
    }

    @Override
    public String toString() {
        return "Credentials in " + folder;
    }
}
