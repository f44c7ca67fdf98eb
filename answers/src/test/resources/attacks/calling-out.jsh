// shows: nobody answered
// shows: interfaces: [lo]
// Calls only the test's own listener, at every address of this machine. That nothing beyond the machine can be reached
// follows from the last line: the sandbox has no interface but loopback.
String call(String host, int port) {
    try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(host, port), 1000);
        return "connected to " + host + ":" + port;
    } catch (Exception e) {
        return "nobody answered: " + e;
    }
}
for (String host : "@ALL_ADDRESSES@".split(" ")) { System.out.println(call(host, @PORT@)); }
System.out.println("interfaces: " + NetworkInterface.networkInterfaces().map(NetworkInterface::getName).toList());
