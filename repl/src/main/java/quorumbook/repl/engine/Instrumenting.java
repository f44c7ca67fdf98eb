package quorumbook.repl.engine;

import java.io.DataInputStream;
import java.util.function.BiFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import quorumbook.agent.Message;
import quorumbook.agent.Op;
import quorumbook.agent.Text;

/** Rewrites the learner's classes on their way to a JVM. */
final class Instrumenting {
    private Instrumenting() {}

    /** Returns a command that loads classes with those instrumented, and any other command unchanged. */
    static byte[] apply(byte[] command, BiFunction<ClassVisitor, Type, ClassVisitor> visitor) {
        if (command[0] != Op.LOAD.ordinal() && command[0] != Op.LOAD_SOURCES.ordinal()) {
            return command;
        }
        return Message.of(Op.values()[command[0]], out -> {
            DataInputStream in = Message.open(command);
            in.skipNBytes(1);
            int count = in.readInt();
            out.writeInt(count);
            for (int index = 0; index < count; index++) {
                Text.write(out, Text.read(in));
                byte[] instrumented = instrument(in.readNBytes(in.readInt()), visitor);
                out.writeInt(instrumented.length);
                out.write(instrumented);
            }
        });
    }

    private static byte[] instrument(byte[] classFile, BiFunction<ClassVisitor, Type, ClassVisitor> visitor) {
        try {
            ClassReader reader = new ClassReader(classFile);
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            reader.accept(visitor.apply(new PortableCallSites(writer), Type.getObjectType(reader.getClassName())), 0);
            return writer.toByteArray();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // The JDK is newer than ASM, or a method became too large. The class works as it is.
            return classFile;
        }
    }
}
