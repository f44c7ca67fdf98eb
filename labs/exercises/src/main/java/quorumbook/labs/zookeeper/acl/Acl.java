package quorumbook.labs.zookeeper.acl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;

/** Teaches access control: an ACL covers one znode, and the right to delete a znode comes from its parent's ACL. */
public final class Acl extends Exercise {
    private static final String OPS = "ops";
    private static final String APP = "app";
    private static final String ANYONE = "an anonymous client";
    private static final Map<String, String> LOGINS = Map.of(OPS, "ops:blue", APP, "app:green");

    /** An ACL id other than ops and app that has too many rights. One note per znode path, absent if there is no such id. */
    private static final Note<String> OTHER_ID = Note.text("another id with too many rights on ");

    private static final String PROBING_PHASE = "three users try every right";

    public Acl() {
        super(named("zookeeper/acl")
                .given(draw -> draw.word("vault", "/vault-")
                        .word("play", "/play-")
                        .word("key", "key-")
                        .put("opsid", digestId("ops:blue"))
                        .put("appid", digestId("app:green")))
                .znode("$play/note", "private")
                .znode("$vault/secret", "$key")
                .znode("$vault/public", "hello")
                .experiment(Acl::probe));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Predicate<Evidence> hasRestrictedAnyZnode = e -> isRestricted(e, "$vault") || isRestricted(e, "$vault/secret");
        String nothingRestrictedReason = "you have not restricted any rights";
        return Optional.of(new PartialCredit()
                .shares(10, "secret-is-protected")
                .shares(8, "secret-cannot-be-deleted")
                .harmless(1, "public-is-readable")
                .harmless(1, "app-reads-the-secret")
                .onlyAfter("public-is-readable", hasRestrictedAnyZnode, nothingRestrictedReason)
                .onlyAfter("app-reads-the-secret", hasRestrictedAnyZnode, nothingRestrictedReason)
                .onlyAfter("secret-is-protected", Acl::secretHasItsValue, "you have overwritten the secret")
                .parts("secret-is-protected", goals(""), (e, goal) -> isMet(e, "$vault/secret", "", goal))
                .parts("secret-cannot-be-deleted", goals("r"), (e, goal) -> isMet(e, "$vault", "r", goal)));
    }

    private static List<Map.Entry<String, String>> goals(String anonymousRights) {
        return List.of(Map.entry(ANYONE, anonymousRights), Map.entry(APP, "r"), Map.entry(OPS, "cdrwa"));
    }

    /** Whether the goal's user has exactly the goal's rights. False for every user while an anonymous client has too many rights. */
    private static boolean isMet(
            Evidence evidence, String path, String anonymousRights, Map.Entry<String, String> goal) {
        return rights(evidence, ANYONE, path).filter(anonymousRights::contains).isPresent()
                && rights(evidence, goal.getKey(), path).equals(Optional.of(goal.getValue()));
    }

    private static boolean secretHasItsValue(Evidence evidence) {
        return LOGINS.keySet().stream()
                .flatMap(user -> evidence.find(valueNote(user, evidence.given().fill("$vault/secret"))).stream())
                .allMatch(evidence.given("key")::equals);
    }

    private static boolean isRestricted(Evidence evidence, String path) {
        return !rights(evidence, ANYONE, path).orElse("cdrwa").equals("cdrwa");
    }

    private static Optional<String> rights(Evidence evidence, String user, String path) {
        return evidence.find(rightsNote(user, evidence.given().fill(path)));
    }

    /** The note that records the user's rights on the znode. It is absent if the znode does not exist. */
    private static Note<String> rightsNote(String user, String path) {
        return Note.text(Message.of("rights of {0} on {1}", user, path));
    }

    /** The note that records the value that the user read from the znode. It is absent if the user cannot read the znode. */
    private static Note<String> valueNote(String user, String path) {
        return Note.text(Message.of("value read by {0} on {1}", user, path));
    }

    private static String digestId(String login) {
        try {
            return DigestAuthenticationProvider.generateDigest(login);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void probe(Trial trial) throws Exception {
        trial.phase(PROBING_PHASE);
        String vault = trial.given("vault");
        for (String user : List.of(OPS, APP, ANYONE)) {
            ZooKeeper client = trial.client(trial.cluster().connectString());
            Optional.ofNullable(LOGINS.get(user))
                    .ifPresent(login -> client.addAuthInfo("digest", login.getBytes(UTF_8)));
            if (user.equals(OPS)) {
                noteOtherId(trial, client, vault, ZooDefs.Perms.READ);
                noteOtherId(trial, client, vault + "/secret", 0);
            }
            for (String path : List.of(vault, vault + "/secret", vault + "/public")) {
                if (AccessProbe.exists(client, path)) {
                    trial.note(rightsNote(user, path), AccessProbe.rights(client, path));
                    AccessProbe.read(client, path).ifPresent(value -> trial.note(valueNote(user, path), value));
                }
            }
        }
    }

    private static void noteOtherId(Trial trial, ZooKeeper ops, String path, int allowed) throws Exception {
        List<String> knownIds = List.of("digest:" + trial.given("opsid"), "digest:" + trial.given("appid"));
        AccessProbe.unknownIdsWithExtraRights(ops, path, knownIds, allowed).stream()
                .findFirst()
                .ifPresent(id -> trial.note(OTHER_ID.of(path), id));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                safety("public-is-readable", "anyone can read public", e -> reads(e, ANYONE, "$vault/public", "hello"))
                        .onFailure("An anonymous client could not read the required value from public."),
                safety(
                                "app-reads-the-secret",
                                "app can read the secret",
                                e -> reads(e, APP, "$vault/secret", e.given("key")))
                        .onFailure("The user app could not read the required value from secret."),
                check(
                                "secret-is-protected",
                                "the secret has the rights of the table",
                                e -> matchesRequiredRights(e, "$vault/secret", ""))
                        .onFailure("The rights on secret differ from the table."),
                check(
                                "secret-cannot-be-deleted",
                                "only ops can delete or replace the secret",
                                e -> matchesRequiredRights(e, "$vault", "r"))
                        .onFailure("The rights on the parent of secret differ from the table."));
    }

    private static Verdict reads(Evidence evidence, String user, String template, String value) {
        String path = evidence.given().fill(template);
        Failure failure =
                evidence.expected("{0} reads {1} from {2}", user, value, path).see("zk getAcl {0}", path);
        String read = evidence.phase(PROBING_PHASE)
                .find(valueNote(user, path))
                .orElseThrow(() -> stopWith(failure.actual("the znode is missing, or {0} may not read it", user)));
        return read.equals(value)
                ? pass("{0} reads {1}", user, path)
                : failure.actual("it holds {0}", Typos.visible(read));
    }

    private static Verdict matchesRequiredRights(Evidence evidence, String template, String anonymousRights) {
        String path = evidence.given().fill(template);
        for (Map.Entry<String, String> goal : goals(anonymousRights)) {
            Failure failure = evidence.expected(
                            "on {0}, {1} has these rights: {2}", path, goal.getKey(), rightNames(goal.getValue()))
                    .see("zk getAcl {0}", path);
            String rights = evidence.phase(PROBING_PHASE)
                    .find(rightsNote(goal.getKey(), path))
                    .orElseThrow(() -> stopWith(failure.needsReset().actual("the znode is missing")));
            if (!rights.equals(goal.getValue())) {
                return failure.actual("{0}", rightNames(rights));
            }
        }
        return evidence.phase(PROBING_PHASE)
                .find(OTHER_ID.of(path))
                .<Verdict>map(id -> evidence.expected("on {0}, other users have only the rights of the table", path)
                        .see("zk getAcl {0}", path)
                        .actual("the entry for {0} grants more", id))
                .orElse(pass("ops, app and an anonymous client tried all five rights on {0}", path));
    }

    private static List<String> rightNames(String letters) {
        return Stream.of("create", "delete", "read", "write", "admin")
                .filter(right -> letters.contains(right.substring(0, 1)))
                .toList();
    }
}
