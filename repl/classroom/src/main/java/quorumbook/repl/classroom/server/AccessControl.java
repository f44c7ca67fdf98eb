package quorumbook.repl.classroom.server;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.classroom.room.Member;
import quorumbook.repl.classroom.room.Room;
import quorumbook.repl.net.http.Secrets;

/** Checks the join code, learners' tokens and the rate limits, before any request body is read. */
final class AccessControl {
    private final Room room;
    private final String joinCode;
    private final InstantSource clock;
    private final Map<String, TokenBucket> wrongJoinsByAddress = new HashMap<>();
    private final Map<Integer, TokenBucket> requestsByLearner = new ConcurrentHashMap<>();

    AccessControl(Room room, String joinCode, InstantSource clock) {
        this.room = room;
        this.joinCode = joinCode;
        this.clock = clock;
    }

    /** Only wrong codes count against the rate limit, because a whole class may join from one address behind a NAT. */
    synchronized void checkJoin(String address, String code) {
        wrongJoinsByAddress.values().removeIf(TokenBucket::isFull);
        TokenBucket attempts = wrongJoinsByAddress.computeIfAbsent(
                address,
                any -> new TokenBucket(
                        Limits.WRONG_JOINS_PER_MINUTE,
                        Duration.ofMinutes(1).dividedBy(Limits.WRONG_JOINS_PER_MINUTE),
                        clock));
        // Over the limit, the right code is refused too. Otherwise the limit would not slow down guessing.
        if (!attempts.tryTake()) {
            throw new RefusedException(
                    RefusedException.TOO_MANY_REQUESTS,
                    Texts.of(
                            "More than {0} wrong invitations in a minute came from your address.",
                            Limits.WRONG_JOINS_PER_MINUTE));
        }
        if (!Secrets.matches(joinCode, code)) {
            throw new RefusedException(
                    RefusedException.UNAUTHORIZED,
                    "The class does not accept this invitation. Ask your teacher for the current one.");
        }
        attempts.giveBack();
    }

    Member authenticate(String token) {
        return requireWithinRateLimit(room.authenticate(token));
    }

    Member requireWithinRateLimit(Member member) {
        TokenBucket requests = requestsByLearner.computeIfAbsent(
                member.identity().id(),
                any -> new TokenBucket(
                        Limits.REQUEST_BURST, Duration.ofSeconds(1).dividedBy(Limits.REQUESTS_PER_SECOND), clock));
        if (!requests.tryTake()) {
            throw new RefusedException(
                    RefusedException.TOO_MANY_REQUESTS,
                    Texts.of(
                            "The class takes {0} requests a second from a learner, and got more.",
                            Limits.REQUESTS_PER_SECOND));
        }
        return member;
    }
}
