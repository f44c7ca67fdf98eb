package quorumbook.repl.classroom.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.net.http.Secrets;

/**
 * The secrets and addresses of a class, which stay the same after a restart.
 *
 * @param invitation the invitation that was last printed; empty before the first start is complete
 * @param pagePort 0 before the first start is complete
 */
record Settings(String joinCode, String pageToken, String keyStorePassword, String invitation, int pagePort) {
    Settings {
        invitation = invitation.isEmpty() ? "" : Invitation.parse(invitation).toString();
    }

    /** Loads the settings, or creates them. New settings are written at once, so that no key store exists without its password. */
    static Settings loadOrCreate(Path file) throws IOException {
        if (Files.exists(file)) {
            return Json.readFile(file, Settings.class);
        }
        Settings settings = new Settings(Invitation.newJoinCode(), Secrets.create(), Secrets.create(), "", 0);
        Json.writeFile(file, settings);
        return settings;
    }

    Settings withAddresses(Invitation current, int currentPagePort) {
        return new Settings(joinCode, pageToken, keyStorePassword, current.toString(), currentPagePort);
    }
}
