package quorumbook.repl.engine;

import java.io.DataInputStream;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import quorumbook.agent.Instance;
import quorumbook.agent.Message;
import quorumbook.agent.Op;
import quorumbook.agent.Text;

/**
 * Inserts calls of {@link Instance#checkStop} into the learner's classes. An interrupt alone does not end a retry loop that catches
 * every exception, and such a loop would take the processor from all later cases.
 */
final class StopChecks extends ClassVisitor {
    private final Type type;

    private StopChecks(ClassVisitor next, Type type) {
        super(Opcodes.ASM9, next);
        this.type = type;
    }

    /** Returns the {@link Op#LOAD} command with its classes instrumented, and any other command unchanged. */
    static byte[] addTo(byte[] command) {
        if (command[0] != Op.LOAD.ordinal()) {
            return command;
        }
        return Message.of(Op.LOAD, out -> {
            DataInputStream in = Message.open(command);
            in.skipNBytes(1);
            int count = in.readInt();
            out.writeInt(count);
            for (int index = 0; index < count; index++) {
                Text.write(out, Text.read(in));
                byte[] instrumented = instrument(in.readNBytes(in.readInt()));
                out.writeInt(instrumented.length);
                out.write(instrumented);
            }
        });
    }

    private static byte[] instrument(byte[] classFile) {
        try {
            ClassReader reader = new ClassReader(classFile);
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            reader.accept(new StopChecks(writer, Type.getObjectType(reader.getClassName())), 0);
            return writer.toByteArray();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // The JDK is newer than ASM, or a method became too large. The class works without the checks.
            return classFile;
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
            private final Set<Label> earlierLabels = new HashSet<>();

            @Override
            public void visitCode() {
                super.visitCode();
                insertCheck();
            }

            @Override
            public void visitLabel(Label label) {
                earlierLabels.add(label);
                super.visitLabel(label);
            }

            @Override
            public void visitJumpInsn(int opcode, Label target) {
                if (earlierLabels.contains(target)) {
                    insertCheck();
                }
                super.visitJumpInsn(opcode, target);
            }

            private void insertCheck() {
                visitLdcInsn(type);
                visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(Instance.class),
                        "checkStop",
                        "(Ljava/lang/Class;)V",
                        false);
            }
        };
    }
}
