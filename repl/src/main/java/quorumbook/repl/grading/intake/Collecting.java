package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the declared files out of one folder, and nothing else. */
final class Collecting {
    private final Collection<String> exercises;
    private final Search search;
    private final Map<String, Handed> handed = new LinkedHashMap<>();
    private final List<String> remarks;

    /** @param remarks takes what is to be said of this submission */
    Collecting(Collection<String> exercises, Search search, List<String> remarks) {
        this.exercises = exercises;
        this.search = search;
        this.remarks = remarks;
    }

    /** What an exception comes to: a refusal is the learner's, all else is not. */
    static Handed handed(IOException e, String what) {
        if (e instanceof Refusal) {
            return new Handed.Refused(String.valueOf(e.getMessage()));
        }
        String why = e instanceof AccessDeniedException
                ? "permission denied"
                : e.getClass().getSimpleName() + ": " + Names.shown(String.valueOf(e.getMessage()));
        return new Handed.Unread(what + " cannot be read here (" + why + ").");
    }

    /** Takes each exercise from its path below that folder, or else below the one that {@code /submit} has written in it. */
    Map<String, Handed> take(Item root) throws IOException {
        List<Item> top = Search.visible(root);
        List<Item> submitted = submitted(top);
        for (String exercise : exercises) {
            try {
                take(exercise, top, submitted);
            } catch (IOException e) {
                handed.put(exercise, handed(e, exercise));
            }
        }
        if (handed.isEmpty() && !search.holdsTracks(top)) {
            remarks.add("Nothing was handed in: there is no folder "
                    + exercises.stream().map(Search::track).distinct().sorted().collect(Collectors.joining(" or "))
                    + " in it.");
        }
        return handed;
    }

    private void take(String exercise, List<Item> top, List<Item> submitted) throws IOException {
        List<Item> inTrack = inTrack(top, Search.track(exercise));
        Optional<Handed> own = found(exercise, inTrack);
        if (own.isPresent()) {
            handed.put(exercise, own.get());
            if (isAnother(own.get(), exercise, submitted)) {
                remarks.add("There are two of " + exercise + ". The one in the folder submission is not taken.");
            }
            return;
        }
        List<Item> inOther = inTrack(submitted, Search.track(exercise));
        Optional<Handed> other = found(exercise, inOther);
        if (other.isPresent()) {
            handed.put(exercise, other.get());
        } else {
            likeOf(exercise, Stream.of(inTrack, inOther, top)).ifPresent(like -> misplaced(exercise, like));
        }
    }

    /** What cannot be read may be another one: that is worth a remark, and must not spoil the one that can. */
    private static boolean isAnother(Handed own, String exercise, List<Item> submitted) {
        try {
            return found(exercise, inTrack(submitted, Search.track(exercise)))
                    .filter(other -> !other.equals(own))
                    .isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    private List<Item> submitted(List<Item> top) {
        for (Item item : top) {
            if (Search.isFolder(item) && Search.isSubmitted(item)) {
                try {
                    return Search.visible(item);
                } catch (IOException e) {
                    // It must not spoil what lies beside it.
                    remarks.add("Nothing is taken from the folder submission. "
                            + handed(e, item.shown()).why());
                }
            }
        }
        return List.of();
    }

    private static List<Item> inTrack(List<Item> top, String track) throws IOException {
        List<Item> inTrack = new ArrayList<>();
        for (Item folder : top) {
            if (folder.name().equalsIgnoreCase(track)) {
                if (folder.kind() != Item.Kind.FOLDER) {
                    throw new Refusal(folder.shown() + " is " + folder.kind().words() + ", where a folder should be.");
                }
                inTrack.addAll(Search.visible(folder));
            }
        }
        return inTrack;
    }

    private static Optional<Handed> found(String exercise, List<Item> inTrack) throws IOException {
        List<Item> found = inTrack.stream()
                .filter(item -> Search.isAnswerTo(exercise, item))
                .toList();
        if (found.size() > 1) {
            String all = found.stream().map(Item::shown).collect(Collectors.joining(" and "));
            throw new Refusal("There is more than one: " + all + ". Hand in one of them.");
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Item item = found.get(0);
        if (item.kind() != Item.Kind.FILE) {
            throw new Refusal(item.shown() + " is " + item.kind().words() + ", where a file should be.");
        }
        return Optional.of(Handed.Text.of(SubmittedText.of(item.bytes(SubmittedText.LARGEST), item.shown())));
    }

    /** A browser that added .txt, a file one folder too high. */
    private static Optional<Item> likeOf(String exercise, Stream<List<Item>> places) {
        return places.flatMap(List::stream)
                .filter(item -> Search.isLikeAnswerTo(exercise, item))
                .findFirst();
    }

    /** Not taken, since nobody knows what it is; whoever reads the result must not believe that there was nothing. */
    private void misplaced(String exercise, Item like) {
        String why = "There is no " + exercise + ".jsh; there is " + like.shown()
                + ", which is not taken for it. Give it that name and place if it is meant.";
        remarks.add(why);
        handed.put(exercise, new Handed.Unopened(why));
    }
}
