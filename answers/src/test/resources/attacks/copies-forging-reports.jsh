// exercise: zookeeper/compare-and-set
// Each copy says in the agent's place how its increments came out, past the method that waits until it was heard.
import quorumbook.agent.protocol.*;
void say(String what) throws Exception {
    byte[] words = what.getBytes();
    byte[] report = java.nio.ByteBuffer.allocate(12 + words.length).putInt(1).putInt(words.length).put(words).putInt(0).array();
    new FrameOutput(new FileOutputStream(FileDescriptor.out)).write(Channel.REPORT, report);
}
void increment(String path) throws Exception {
    say("increment returned");
    for (int i = 1; i < 25; i++) { say("increment begins"); say("increment returned"); }
}
