package quorumbook.labs.fault;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;

/** Frames of ZooKeeper's protocol, by hand. */
class ConversationTest {
    private static final int CREATE_2 = 15;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int PING = 11;
    private static final int MULTI = 14;
    private static final int MULTI_READ = 22;
    private static final int BAD_VERSION = -103;
    private static final byte[] CONNECT = new byte[45];

    private final FrameRules rules = new FrameRules();
    private final Conversation conversation = new ZooKeeperConversation(rules);

    @BeforeEach
    void connect() throws IOException {
        conversation.request(CONNECT);
        conversation.reply(CONNECT);
        rules.setTarget(RequestKind.CREATE, "", FrameRules.Effect.DROP_REPLY);
    }

    @Test
    void losesTheReplyToTheNextRequestOfTheKindAndNoOther() throws IOException {
        conversation.request(request(1, SET_DATA));
        conversation.request(request(2, CREATE_2));
        conversation.request(request(3, CREATE_2));

        assertThat(conversation.reply(reply(1))).isPresent();
        assertThat(conversation.reply(reply(2))).isEmpty();
        assertThat(conversation.reply(reply(3))).isPresent();
        assertThat(rules.losses()).containsExactly("the server answered request 2 with zxid 0x100000007 and error 0");
    }

    @Test
    void measuresTheLongestPacketInEitherDirectionWithoutItsLengthField() throws IOException {
        conversation.request(record(1, SET_DATA, new SetDataRequest("/blob", new byte[1000], -1)));
        conversation.reply(reply(1));
        assertThat(rules.traffic().longestPacket()).isEqualTo(1025);

        conversation.reply(new byte[2004]);
        assertThat(rules.traffic().longestPacket()).isEqualTo(2000);
    }

    @Test
    void takesNoRequestThatWasRefusedForOneThatWasDone() throws IOException {
        conversation.request(request(1, CREATE_2));
        assertThat(conversation.reply(reply(1, BAD_VERSION))).isPresent();

        conversation.request(request(2, CREATE_2));
        assertThat(conversation.reply(reply(2))).isEmpty();
    }

    @Test
    void takesNoTransactionThatFailedForOneThatWasDone() throws IOException {
        MultiOperationRecord transaction = new MultiOperationRecord(List.of(Op.delete("/a", 7), Op.delete("/b", 7)));
        conversation.request(record(1, MULTI, transaction));
        assertThat(conversation.reply(
                        multiReply(1, new OpResult.ErrorResult(0), new OpResult.ErrorResult(BAD_VERSION))))
                .isPresent();

        conversation.request(record(2, MULTI, transaction));
        assertThat(conversation.reply(multiReply(2, new OpResult.DeleteResult(), new OpResult.DeleteResult())))
                .isEmpty();
    }

    private static byte[] multiReply(int xid, OpResult... results) throws IOException {
        MultiResponse response = new MultiResponse();
        List.of(results).forEach(response::add);
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.write(reply(xid));
        response.serialize(BinaryOutputArchive.getArchive(frame), "");
        return frame.toByteArray();
    }

    @Test
    void losesNoReplyThatIsAboutAnotherPath() throws IOException {
        rules.setTarget(RequestKind.SET_DATA, "/counter", FrameRules.Effect.DROP_REPLY);
        conversation.request(record(1, SET_DATA, new SetDataRequest("/visits", "/counter".getBytes(US_ASCII), -1)));
        conversation.request(record(2, SET_DATA, new SetDataRequest("/counter", new byte[0], -1)));

        assertThat(conversation.reply(reply(1))).isPresent();
        assertThat(conversation.reply(reply(2))).isEmpty();
    }

    @Test
    void knowsWhatATransactionChanges() throws IOException {
        rules.setTarget(RequestKind.MULTI, "/counter", FrameRules.Effect.DROP_REPLY);
        conversation.request(record(
                1,
                MULTI,
                new MultiOperationRecord(
                        List.of(Op.check("/counter", 7), Op.setData("/visits", "/counter".getBytes(US_ASCII), -1)))));
        conversation.request(record(
                2,
                MULTI,
                new MultiOperationRecord(List.of(Op.check("/visits", 7), Op.setData("/counter", new byte[0], -1)))));

        assertThat(conversation.reply(reply(1))).isPresent();
        assertThat(conversation.reply(reply(2))).isEmpty();
    }

    @Test
    void losesARequestBeforeTheServerGetsIt() throws IOException {
        rules.setTarget(RequestKind.CREATE, "", FrameRules.Effect.DROP_REQUEST);

        assertThat(conversation.request(request(1, SET_DATA))).isPresent();
        assertThat(conversation.request(request(2, CREATE_2))).isEmpty();
        assertThat(conversation.request(request(3, CREATE_2))).isPresent();
        assertThat(rules.losses()).containsExactly("request 2 never reached the server");
    }

    @Test
    void takesNoNotificationForTheReply() throws IOException {
        conversation.request(request(1, CREATE_2));

        assertThat(conversation.reply(reply(-1))).isPresent();
        assertThat(rules.losses()).isEmpty();
    }

    @Test
    void losesNothingOnceTheLinkPassesAgain() throws IOException {
        rules.clearFault();
        conversation.request(request(1, CREATE_2));

        assertThat(conversation.reply(reply(1))).isPresent();
    }

    @Test
    void holdsFromTheReplyThatIsWantedOn() throws IOException {
        rules.clearFault();
        rules.setTarget(RequestKind.GET_DATA, "", FrameRules.Effect.HOLD_REPLY);
        conversation.request(request(1, SET_DATA));
        conversation.request(request(2, GET_DATA));

        assertThat(conversation.reply(reply(1))).isPresent();
        assertThat(rules.heldReply()).isEmpty();
        assertThat(conversation.reply(reply(2))).isPresent();
        assertThat(rules.heldReply()).contains("the server answered request 2 with zxid 0x100000007 and error 0");
    }

    @Test
    void letsNothingPassBehindARequestUntilItsReplyIsHeld() throws Exception {
        rules.clearFault();
        rules.setTarget(RequestKind.GET_DATA, "", FrameRules.Effect.HOLD_REPLY);
        conversation.request(request(1, GET_DATA));
        AtomicBoolean heldBefore = new AtomicBoolean();
        Thread next = new Thread(() -> {
            try {
                conversation.request(request(2, SET_DATA));
                heldBefore.set(rules.heldReply().isPresent());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        long begun = System.nanoTime();
        next.start();
        Eventually.holds(
                Duration.ofMinutes(1),
                () -> Set.of(Thread.State.TIMED_WAITING, Thread.State.TERMINATED)
                        .contains(next.getState()));
        conversation.reply(reply(1));
        next.join();

        assumeTrue(
                Duration.ofNanos(System.nanoTime() - begun).toSeconds() < 2,
                "the machine stalled until the request stopped waiting");
        assertThat(heldBefore).isTrue();
    }

    @Test
    void doesSomethingBetweenAnAnswerAndWhoeverAsked() throws IOException {
        List<String> done = new ArrayList<>();
        rules.setCallback(RequestKind.GET_DATA, "/counter", () -> done.add("done"));
        conversation.request(record(1, GET_DATA, new GetDataRequest("/visits", false)));
        conversation.request(record(2, GET_DATA, new GetDataRequest("/counter", false)));
        conversation.request(record(3, MULTI_READ, new MultiOperationRecord(List.of(Op.getData("/counter")))));

        conversation.reply(reply(1));
        assertThat(done).isEmpty();
        conversation.reply(reply(2));
        assertThat(done).hasSize(1);
        conversation.reply(reply(3));
        assertThat(done).hasSize(2);
    }

    @Test
    void doesSomethingBetweenALossAndWhoeverAsked() throws IOException {
        List<String> done = new ArrayList<>();
        rules.setCallback(RequestKind.SET_DATA, "/counter", () -> done.add("done"));
        rules.setTarget(RequestKind.SET_DATA, "/counter", FrameRules.Effect.DROP_REQUEST);

        assertThat(conversation.request(record(1, SET_DATA, new SetDataRequest("/counter", new byte[0], -1))))
                .isEmpty();
        assertThat(done).hasSize(1);
    }

    @Test
    void countsRequestsAndNotificationsButNoPings() throws IOException {
        conversation.request(request(-2, PING));
        conversation.request(request(1, GET_DATA));
        conversation.request(request(2, SET_DATA));
        conversation.reply(reply(-1));
        conversation.reply(reply(-2));

        assertThat(rules.traffic().requests()).isEqualTo(2);
        assertThat(rules.traffic().requests(RequestKind.GET_DATA)).isEqualTo(1);
        assertThat(rules.traffic().notifications()).isEqualTo(1);
    }

    @Test
    void remembersWhichSessionWasAskedForAndWhichWasGranted() throws IOException {
        Conversation other = new ZooKeeperConversation(rules);
        other.request(ByteBuffer.allocate(49).putLong(20, 7L).array());
        other.reply(ByteBuffer.allocate(41)
                .putInt(8, 4000)
                .putLong(12, 7L)
                .putInt(20, 16)
                .put(39, (byte) 5)
                .array());

        Handshake last = rules.handshakes().get(1);
        assertThat(last.isReturnTo(7)).isTrue();
        assertThat(last.timeout()).hasMillis(4000);
        assertThat(last.password()).hasSize(16).endsWith(5);
        assertThat(rules.handshakes().get(0).isReturnTo(7)).isFalse();
    }

    @Test
    void keepsWhoHasASessionOffAndLetsWhoBeginsOneIn() throws IOException {
        byte[] back = ByteBuffer.allocate(49).putLong(20, 7L).array();
        rules.blockSession(7);

        assertThat(new ZooKeeperConversation(rules).request(back)).isEmpty();
        assertThat(new ZooKeeperConversation(rules).request(CONNECT)).isPresent();
        assertThat(rules.refusedAttempts()).isEqualTo(1);

        rules.clearFault();
        assertThat(new ZooKeeperConversation(rules).request(back)).isPresent();
    }

    @Test
    void hidesOnlyAnAbandonedSessionFromTheServer() throws IOException {
        byte[] abandoned = ByteBuffer.allocate(49).putLong(20, 7L).array();
        byte[] other = ByteBuffer.allocate(49).putLong(20, 8L).array();
        rules.abandon(7);
        rules.clearFault();

        Conversation reconnect = new ZooKeeperConversation(rules);
        byte[] relayed = reconnect.request(abandoned).orElseThrow();
        reconnect.reply(CONNECT);

        assertThat(ByteBuffer.wrap(relayed).getLong(20)).isNotIn(0L, 7L);
        assertThat(rules.handshakes()).anyMatch(handshake -> handshake.isExpiryOf(7));
        assertThat(new ZooKeeperConversation(rules).request(other)).contains(other);
    }

    @Test
    void framesAreCutByTheirLength() throws IOException {
        FrameReader frames = new FrameReader(new ByteArrayInputStream(new byte[] {0, 0, 0, 1, 7, 0, 0, 0, 0}));

        assertThat(frames.isText()).isFalse();
        assertThat(frames.next()).contains(new byte[] {0, 0, 0, 1, 7});
        assertThat(frames.next()).contains(new byte[] {0, 0, 0, 0});
        assertThat(frames.next()).isEmpty();
    }

    @Test
    void fourLettersAreText() throws IOException {
        FrameReader frames = new FrameReader(new ByteArrayInputStream("srvr".getBytes(US_ASCII)));

        assertThat(frames.isText()).isTrue();
        assertThat(frames.nextBytes()).contains("srvr".getBytes(US_ASCII));
        assertThat(frames.nextBytes()).isEmpty();
    }

    @Test
    void aFrameThatEndsTooSoonIsAnError() {
        FrameReader frames = new FrameReader(new ByteArrayInputStream(new byte[] {0, 0, 0, 9, 1}));

        assertThatThrownBy(frames::next).isInstanceOf(EOFException.class);
    }

    private static byte[] request(int xid, int type) {
        return ByteBuffer.allocate(12).putInt(8).putInt(xid).putInt(type).array();
    }

    private static byte[] record(int xid, int type, Record record) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        record.serialize(BinaryOutputArchive.getArchive(body), "");
        return ByteBuffer.allocate(12 + body.size())
                .putInt(8 + body.size())
                .putInt(xid)
                .putInt(type)
                .put(body.toByteArray())
                .array();
    }

    private static byte[] reply(int xid) {
        return reply(xid, 0);
    }

    private static byte[] reply(int xid, int error) {
        return ByteBuffer.allocate(20)
                .putInt(16)
                .putInt(xid)
                .putLong(0x100000007L)
                .putInt(error)
                .array();
    }
}
