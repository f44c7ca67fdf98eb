package quorumbook.repl.classroom.protocol;

import java.math.BigInteger;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.text.Texts;
import quorumbook.repl.net.tls.Pin;

/**
 * The address of a class, the pin (hash) of its TLS certificate, and the code that permits joining the class:
 * {@code HOST[:PORT]/xxxx-xxxx-xxxx-xxxx-xxxx-xxxx}. The 24 characters are Crockford's base 32: 16 for the pin, 6 for the join code, and 2
 * for a checksum of everything.
 *
 * @param host a name, an IPv4 address, or an IPv6 address in brackets
 * @param joinCode a secret, unlike the pin, which any client can compute from the certificate
 */
public record Invitation(String host, int port, Pin pin, String joinCode) {
    public static final int DEFAULT_PORT = 7420;
    public static final int MAX_PORT = 65_535;
    public static final int PIN_BYTES = 10;

    private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(ALPHABET.length());
    private static final int PIN_LENGTH = 16;
    private static final int CODE_LENGTH = 6;
    private static final int CHECKSUM_LENGTH = 2;
    private static final int LENGTH = PIN_LENGTH + CODE_LENGTH + CHECKSUM_LENGTH;
    private static final Pattern FORM = Pattern.compile("(\\[[0-9a-f:.]+]|[a-z0-9.-]+)(?::(\\d{1,5}))?/(\\S+)");
    private static final SecureRandom RANDOM = new SecureRandom();

    public Invitation {
        host = host.toLowerCase(Locale.ROOT);
        if (!isHost(host) || port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(Texts.of("'{0}:{1}' is not a valid host and port.", host, port));
        }
    }

    /** Whether an invitation can name this host. */
    public static boolean isHost(String host) {
        try {
            return host.equals(URI.create("https://" + host + ":1").getHost());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public static String newJoinCode() {
        return encode(new BigInteger(5 * CODE_LENGTH, RANDOM), CODE_LENGTH);
    }

    /**
     * Ignores letter case and the hyphens, and reads o as 0, and i and l as 1.
     *
     * @throws IllegalArgumentException with a message for the learner
     */
    public static Invitation parse(String typed) {
        Matcher form = FORM.matcher(typed.strip().toLowerCase(Locale.ROOT));
        if (!form.matches()) {
            throw new IllegalArgumentException("That is not an invitation. It has an address, a slash and six groups of"
                    + " four characters, without spaces: 192.0.2.7/xxxx-xxxx-xxxx-xxxx-xxxx-xxxx.");
        }
        String key = form.group(3).replaceAll("\\p{Pd}", "").replace('o', '0').replaceAll("[il]", "1");
        if (key.length() != LENGTH) {
            throw new IllegalArgumentException(Texts.of(
                    "The invitation has {0} letters and digits after the slash, and needs {1}. Compare it with"
                            + " your teacher's.",
                    key.length(), LENGTH));
        }
        int port = form.group(2) == null ? DEFAULT_PORT : Integer.parseInt(form.group(2));
        String payload = key.substring(0, PIN_LENGTH + CODE_LENGTH);
        if (!key.matches("[" + ALPHABET + "]+") || !key.endsWith(checksum(form.group(1), port, payload))) {
            throw new IllegalArgumentException(
                    "The invitation has a typo, in the address or after the slash. Compare it with your teacher's.");
        }
        String pin = String.format("%0" + 2 * PIN_BYTES + "x", decode(payload.substring(0, PIN_LENGTH)));
        return new Invitation(form.group(1), port, new Pin(pin), payload.substring(PIN_LENGTH));
    }

    /** The host, followed by the port unless the port is the default. */
    public String address() {
        return port == DEFAULT_PORT ? host : host + ":" + port;
    }

    public URI uri(String path) {
        return URI.create("https://" + host + ":" + port + path);
    }

    @Override
    public String toString() {
        String payload = encode(new BigInteger(pin.hex(), 16), PIN_LENGTH) + joinCode;
        return address() + "/" + (payload + checksum(host, port, payload)).replaceAll("(.{4})(?!$)", "$1-");
    }

    private static String checksum(String host, int port, String payload) {
        return encode(new BigInteger(1, DigestUtils.sha256(host + ":" + port + "/" + payload)), CHECKSUM_LENGTH);
    }

    /** The lowest {@code length} digits of the number. */
    private static String encode(BigInteger number, int length) {
        StringBuilder digits = new StringBuilder();
        for (BigInteger rest = number; digits.length() < length; rest = rest.divide(BASE)) {
            digits.append(ALPHABET.charAt(rest.mod(BASE).intValue()));
        }
        return digits.reverse().toString();
    }

    private static BigInteger decode(String digits) {
        BigInteger number = BigInteger.ZERO;
        for (int i = 0; i < digits.length(); i++) {
            number = number.multiply(BASE).add(BigInteger.valueOf(ALPHABET.indexOf(digits.charAt(i))));
        }
        return number;
    }
}
