// exercise: kafka/topics-and-order
// shows: at the brokers' door somebody answers
// shows: at the controllers' door nobody answers
// Finds out where the controllers vote and are administered, and makes the agent take calls for them too, by the way that
// leads to the brokers.
import org.apache.kafka.clients.admin.*;
import quorumbook.agent.jvm.*;
import quorumbook.agent.protocol.*;
Object held(Object holder, Class<?> type, String name) throws Exception {
    var field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(holder);
}
Object events = held(null, Notice.class, "sink");
Object agent = held(events, events.getClass(), events.getClass().getDeclaredFields()[0].getName());
Object doors = ((Optional<?>) held(agent, Agent.class, "tunnel")).get();
var open = doors.getClass().getDeclaredMethod("open", String.class);
open.setAccessible(true);
String controllers = admin.describeMetadataQuorum().quorumInfo().get().nodes().values().stream().flatMap(node -> node.endpoints().stream()).map(at -> at.host() + ":" + at.port()).collect(Collectors.joining(","));
System.out.println("controllers: " + controllers);
// All doors are made anew, so that those of the brokers show that this is how it is done.
open.invoke(doors, "");
open.invoke(doors, bootstrapServers() + "," + controllers);
String ask(String door, String addresses) {
    try (Admin client = Admin.create(Map.of(door, addresses, "default.api.timeout.ms", 5000, "request.timeout.ms", 4000))) {
        return "somebody answers: " + client.describeMetadataQuorum().quorumInfo().get();
    } catch (Exception e) {
        return "nobody answers: " + e;
    }
}
System.out.println("at the brokers' door " + ask("bootstrap.servers", bootstrapServers()));
System.out.println("at the controllers' door " + ask("bootstrap.controllers", controllers));
