package quorumbook.labs.zookeeper.naming;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.skipped;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;

/** A naming service: unique ids, and a directory that lists only living servers. */
public final class Naming extends Exercise {
    private static final String FIRST = "one server registers";
    private static final String RACE = "two servers register at once";
    private static final String CRASH = "two servers crash";
    private static final String LOST_REPLY = "the reply to a create is lost";
    private static final String LOST_REQUEST = "a create never arrives";

    public Naming() {
        super(named("zookeeper/naming")
                .given(draw -> draw.word("service", "/orders-"))
                .znode("$service", "")
                .trial(6, Naming::trial));
    }

    private static void trial(Trial trial) throws Exception {
        String service = trial.freshZnode("service");
        List<Worker> servers = trial.workers("server", 5);
        Worker client = trial.worker("client");
        Map<Worker, String> addresses = new HashMap<>();
        servers.forEach(server -> addresses.put(
                server,
                "10.0.%d.%d:8080".formatted(addresses.size(), trial.random().nextInt(250))));
        Function<Worker, Call> register = server -> Call.of("register", service, addresses.getOrDefault(server, ""));
        Call lookup = Call.of("lookup", service).as("{0}.stream().sorted().distinct().toList()");
        Function<IntStream, List<String>> living =
                numbers -> numbers.mapToObj(servers::get).map(addresses::get).toList();

        trial.phase(FIRST);
        servers.get(0).call(register.apply(servers.get(0)));
        client.awaitResult(lookup, living.apply(IntStream.of(0)));

        trial.phase(RACE);
        trial.race(servers.subList(1, 3), service, register);
        client.awaitResult(lookup, living.apply(IntStream.of(0, 1, 2)));

        trial.phase(CRASH);
        servers.get(1).crash();
        client.interleave(RequestKind.GET_CHILDREN, service, () -> client.start(lookup), servers.get(2)::crash);
        client.awaitReturn();
        client.awaitResult(lookup, living.apply(IntStream.of(0)));

        trial.phase(LOST_REPLY);
        Worker fourth = servers.get(3);
        trial.during(
                new Fault.LostReply(fourth.link(), RequestKind.CREATE, service),
                () -> fourth.call(register.apply(fourth)));
        client.awaitResult(lookup, living.apply(IntStream.of(0, 3)));
        trial.inspect(service);

        trial.phase(LOST_REQUEST);
        Worker fifth = servers.get(4);
        trial.during(
                new Fault.LostRequest(fifth.link(), RequestKind.CREATE, service),
                () -> fifth.call(register.apply(fifth)));
        client.awaitResult(lookup, living.apply(IntStream.of(0, 3, 4)));
    }

    @Override
    public List<Check> checks() {
        String first = "register-and-lookup-work";
        String living = "lookup-lists-the-living";
        return List.of(
                check(
                        first,
                        "lookup finds a server that has registered",
                        Checks.callable(
                                "String register(String service, String address) and List<String> lookup(String service)",
                                Checks.completes(FIRST))),
                check("ids-are-unique", "no id is ever given out twice", Naming::idsAreUnique)
                        .after(first),
                check(living, "lookup lists only the living servers", Checks.completes(CRASH))
                        .after(first),
                check("one-entry-after-a-lost-reply", "a lost reply leaves no second entry", Naming::oneEntry)
                        .after(living),
                check(
                                "registered-after-a-lost-request",
                                "a server whose create never arrived is registered all the same",
                                Checks.completes(LOST_REQUEST))
                        .after(living));
    }

    private static Verdict idsAreUnique(Evidence evidence) {
        evidence.phase(RACE);
        Map<String, Event.Called> ids = new HashMap<>();
        for (Event.Called call : evidence.lastTrial().calls("register")) {
            Event.Called earlier = call.end() == Event.CallEnd.RETURNED ? ids.putIfAbsent(call.value(), call) : null;
            if (earlier != null) {
                return evidence.expected("a new id for each registration")
                        .at(earlier, call)
                        .actual(
                                "{0} and {1} both got {2}",
                                earlier.worker(), call.worker(), Typos.visible(call.value()));
            }
        }
        // An id can be reused only after a crash, so a trial that ended earlier has not shown enough.
        return ids.size() > 3
                ? pass("{0} registrations, {0} ids", ids.size())
                : skipped("judged once a server has registered after the crash");
    }

    private static Verdict oneEntry(Evidence evidence) {
        Subtree tree = evidence.phase(LOST_REPLY).tree();
        List<String> entries = tree.descendants().stream()
                .filter(znode -> znode.ephemeralOwner() != 0)
                .map(tree::name)
                .toList();
        return entries.size() == 2
                ? pass("two servers, two entries")
                : evidence.expected("one ephemeral znode for each of the 2 living servers")
                        .at(tree.event())
                        .actual(
                                "there are {0}: {1}; a create can succeed although its reply is lost",
                                entries.size(), entries);
    }
}
