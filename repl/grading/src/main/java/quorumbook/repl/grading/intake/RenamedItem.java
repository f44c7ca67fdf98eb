package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.List;

/** A submitted file or folder under another name, such as the name that it had before a course site added a prefix. */
record RenamedItem(String name, Item item) implements Item {
    @Override
    public String displayPath() {
        return item.displayPath();
    }

    @Override
    public Kind kind() {
        return item.kind();
    }

    @Override
    public List<Item> children() throws IOException {
        return item.children();
    }

    @Override
    public byte[] bytes(int maxBytes) throws IOException {
        return item.bytes(maxBytes);
    }
}
