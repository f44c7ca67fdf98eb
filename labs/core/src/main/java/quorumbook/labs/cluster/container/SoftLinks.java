package quorumbook.labs.cluster.container;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Resolves the symbolic links in an untrusted folder by comparing path names only. It opens no file, so a link cannot expose anything that
 * has not already been read.
 *
 * @param folder the folder's path as the untrusted program sees it
 * @param targets the target of each link, by the link's path in the folder
 */
record SoftLinks(String folder, Map<String, String> targets) {
    /** Limits the length of the added names, because many links to long names would multiply them. */
    private static final int LONGEST = 200;

    /** Returns the files, plus an entry under the link's path for each file that a link leads to. A link to a link is not followed. */
    Map<String, byte[]> follow(Map<String, byte[]> files) {
        Map<String, byte[]> all = new TreeMap<>(files);
        targets.forEach((link, target) -> inFolder(link, target)
                .ifPresent(layout -> files.forEach((name, content) -> {
                    boolean isBehind = name.equals(layout) || name.startsWith(layout + "/");
                    if (isBehind && link.length() + name.length() <= LONGEST) {
                        all.putIfAbsent(link + name.substring(layout.length()), content);
                    }
                })));
        return all;
    }

    /** The link's target relative to the folder. Empty if the target is outside the folder. */
    private Optional<String> inFolder(String link, String target) {
        Deque<String> steps = new ArrayDeque<>();
        String way = target.startsWith("/") ? target : folder + "/" + link + "/../" + target;
        for (String step : way.split("/")) {
            if (step.equals("..")) {
                steps.pollLast();
            } else if (!step.isEmpty() && !step.equals(".")) {
                steps.addLast(step);
            }
        }
        String layout = "/" + String.join("/", steps);
        return layout.startsWith(folder + "/") ? Optional.of(layout.substring(folder.length() + 1)) : Optional.empty();
    }
}
