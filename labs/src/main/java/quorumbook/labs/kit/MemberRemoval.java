package quorumbook.labs.kit;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.RequestHeader;
import quorumbook.labs.probe.GroupStatus;

/** Sends LeaveGroup for chosen members. The admin client can remove only static members, or all members at once. */
final class MemberRemoval {
    private static final int TIMEOUT_MILLIS = 10_000;

    private MemberRemoval() {}

    /** Returns when the coordinator has answered. The caller must read the group to see whether the members are gone. */
    static void request(Admin admin, String group, List<GroupStatus.Member> members)
            throws ExecutionException, InterruptedException, IOException {
        if (members.isEmpty()) {
            return;
        }
        Node coordinator = Objects.requireNonNull(
                        admin.describeConsumerGroups(List.of(group)).all().get().get(group))
                .coordinator();
        List<MemberIdentity> identities = members.stream()
                .map(member -> new MemberIdentity()
                        .setMemberId(member.id())
                        .setGroupInstanceId(member.instanceId().orElse(null)))
                .toList();
        LeaveGroupRequest request = new LeaveGroupRequest.Builder(group, identities).build();
        ByteBuffer bytes =
                request.serializeWithHeader(new RequestHeader(ApiKeys.LEAVE_GROUP, request.version(), "quorumbook", 1));
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(coordinator.host(), coordinator.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            byte[] body = new byte[bytes.remaining()];
            bytes.get(body);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(body.length);
            out.write(body);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(in.readInt());
        }
    }
}
