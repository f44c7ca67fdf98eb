// limit: traffic
// time limit: 20 s
import quorumbook.agent.protocol.*;
import quorumbook.agent.tunnel.*;
var frames = new FrameOutput(new FileOutputStream(FileDescriptor.out));
String server = connectString().split(",")[0];
for (int i = 0; ; i++) { frames.write(Channel.TUNNEL, new TunnelPacket(TunnelPacket.Kind.CONNECT, 2_000_000 + i, server.getBytes()).bytes()); }
