package quorumbook.agent;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One call in an {@link Instance}: the commands that load the classes, initialize the variables and invoke the method. */
public record InstanceCall(int instance, List<String> arguments, List<Step> steps) {
    /** @param required whether the call ends if this command fails */
    public record Step(byte[] command, boolean required) {}

    public byte[] command() {
        return Message.of(Op.CALL_INSTANCE, out -> {
            out.writeInt(instance);
            out.writeInt(arguments.size());
            for (String argument : arguments) {
                Text.write(out, argument);
            }
            out.writeInt(steps.size());
            for (Step step : steps) {
                out.writeInt(step.command().length);
                out.write(step.command());
                out.writeBoolean(step.required());
            }
        });
    }

    static InstanceCall read(DataInputStream in) throws IOException {
        int instance = in.readInt();
        List<String> arguments = Commands.texts(in);
        List<Step> steps = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            steps.add(new Step(in.readNBytes(in.readInt()), in.readBoolean()));
        }
        return new InstanceCall(instance, arguments, steps);
    }
}
