package quorumbook.repl.grading.intake;

import java.util.List;
import quorumbook.labs.text.Texts;

/** A file whose content has been read already. */
@SuppressWarnings("ArrayRecordComponent") // It is never changed or compared.
record MemoryItem(String name, byte[] content) implements Item {
    @Override
    public String displayPath() {
        return Names.printable(name);
    }

    @Override
    public Kind kind() {
        return Kind.FILE;
    }

    @Override
    public List<Item> children() {
        return List.of();
    }

    @Override
    public byte[] bytes(int maxBytes) throws Refusal {
        if (content.length > maxBytes) {
            throw new Refusal(Texts.of("{0} is larger than {1}.", displayPath(), Item.formatSize(maxBytes)));
        }
        return content;
    }
}
