package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.text.Texts;

/** The entries of an untrusted archive as a tree of items. Nothing is written to disk, so a name that points elsewhere is harmless. */
final class ArchiveTree {
    /** Deeper entries are ignored, because a malicious name may contain thousands of slashes. */
    private static final int MAX_DEPTH = 16;

    private final Branch root = new Branch("", "");
    private final List<String> ignoredNames = new ArrayList<>();

    /** Reads a file's bytes, and may stop after {@code limit} of them. */
    @FunctionalInterface
    interface Content {
        byte[] read(String displayPath, int limit) throws IOException;
    }

    /** The sanitised names of the entries that were ignored because their path is empty, too deep, or points outside the archive. */
    List<String> ignoredNames() {
        return ignoredNames;
    }

    Item root() {
        return root;
    }

    void add(String entryName, Item.Kind kind, Content content) {
        // Some versions of Windows' own zip tool wrote backslashes.
        String path = entryName.replace('\\', '/');
        List<String> segments = new ArrayList<>(List.of(path.split("/", -1)));
        segments.removeIf(segment -> segment.equals("."));
        boolean folder =
                segments.size() > 1 && segments.get(segments.size() - 1).isEmpty();
        if (folder) {
            segments.remove(segments.size() - 1);
        }
        if (segments.isEmpty()
                || segments.size() > MAX_DEPTH
                || segments.contains("")
                || segments.contains("..")
                || segments.get(0).matches("[A-Za-z]:.*")) {
            ignoredNames.add(Names.printable(entryName));
            return;
        }
        Branch branch = root;
        for (String segment : segments.subList(0, segments.size() - 1)) {
            branch = branch.branch(segment);
        }
        String name = segments.get(segments.size() - 1);
        if (folder) {
            branch.branch(name);
        } else {
            branch.leaves.add(new Leaf(name, Names.printable(branch.path(name)), kind, content));
        }
    }

    /** A folder. An archive need not have an entry for it: the path of a file inside it is enough. */
    private static final class Branch implements Item {
        private final String name;
        private final String path;
        private final Map<String, Branch> branches = new TreeMap<>();
        private final List<Leaf> leaves = new ArrayList<>();

        Branch(String name, String path) {
            this.name = name;
            this.path = path;
        }

        String path(String child) {
            return path.isEmpty() ? child : path + "/" + child;
        }

        Branch branch(String child) {
            return branches.computeIfAbsent(child, name -> new Branch(name, path(name)));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String displayPath() {
            return Names.printable(path);
        }

        @Override
        public Kind kind() {
            return Kind.FOLDER;
        }

        @Override
        public List<Item> children() {
            List<Item> inside = new ArrayList<>(branches.values());
            inside.addAll(leaves);
            return inside;
        }

        @Override
        public byte[] bytes(int maxBytes) throws Refusal {
            throw new Refusal(Texts.of("{0} is a folder.", displayPath()));
        }
    }

    private record Leaf(String name, String displayPath, Item.Kind kind, Content content) implements Item {
        @Override
        public List<Item> children() {
            return List.of();
        }

        @Override
        public byte[] bytes(int maxBytes) throws IOException {
            byte[] bytes = content.read(displayPath, maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new Refusal(Texts.of("{0} is larger than {1}.", displayPath, Item.formatSize(maxBytes)));
            }
            return bytes;
        }
    }
}
