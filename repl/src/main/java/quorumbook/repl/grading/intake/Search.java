package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds where in a submission the answers are: people pack them in many ways. */
final class Search {
    private static final int DEEPEST = 3;
    /** So many folders and zips of one submission are looked into, however many there are. */
    private static final int MOST_FOLDERS = 5_000;

    private static final int MOST_ZIPS = 50;
    /** What {@code /submit} writes to unless it is told another folder, and what that is called once it is packed. */
    private static final Set<String> SUBMITTED = Set.of("submission", "submission.zip");

    private final Collection<String> known;
    private final List<String> remarks;
    private final boolean opensZips;
    private final List<Item> strays = new ArrayList<>();
    private int folders = MOST_FOLDERS;
    private int zips = MOST_ZIPS;

    private Search(Collection<String> known, List<String> remarks, boolean opensZips) {
        this.known = known;
        this.remarks = remarks;
        this.opensZips = opensZips;
    }

    /**
     * Of one submission.
     *
     * @param known all exercises there are, whatever is taken: a draft of one must not pass for the submission
     * @param remarks takes what is to be said of this submission
     */
    static Search in(Collection<String> known, List<String> remarks) {
        return new Search(known, remarks, true);
    }

    /** Of what is packed: no zip in a zip is opened. */
    static Search inZip(Collection<String> known, List<String> remarks) {
        return new Search(known, remarks, false);
    }

    static String track(String exercise) {
        return exercise.substring(0, exercise.indexOf('/'));
    }

    static String name(String exercise) {
        return exercise.substring(exercise.indexOf('/') + 1);
    }

    static List<Item> visible(Item folder) throws IOException {
        return folder.inside().stream().filter(Item::isVisible).toList();
    }

    /** By its name, which is no learner's: it lies beside other things, or is all that a learner's folder holds. */
    static boolean isSubmitted(Item item) {
        return SUBMITTED.contains(item.name().toLowerCase(Locale.ROOT));
    }

    /** The same, and older ones that somebody has put aside. */
    static boolean isCalledSubmission(Item item) {
        return item.name().toLowerCase(Locale.ROOT).startsWith("submission");
    }

    static boolean isFolder(Item item) {
        return item.kind() == Item.Kind.FOLDER;
    }

    private static boolean isZip(Item item) {
        return item.kind() == Item.Kind.FILE && Intake.isCalledZip(item.name());
    }

    /** Whether it is called as an answer to that exercise is. */
    static boolean isAnswerTo(String exercise, Item item) {
        String name = name(exercise);
        return item.name().equalsIgnoreCase(name + ".jsh") || item.name().equalsIgnoreCase(name + ".java");
    }

    /** Whether its name is near that of an answer: a browser has added .txt, or a number. The task itself may be tree.md. */
    static boolean isLikeAnswerTo(String exercise, Item item) {
        return item.name().matches("(?is)" + Pattern.quote(name(exercise)) + "([^a-z0-9-].*)?\\.(jsh|java|txt).*");
    }

    /** Whether one of these is, or should be, the folder of a track. */
    boolean holdsTracks(List<? extends Item> items) {
        return items.stream()
                .anyMatch(item -> known.stream().map(Search::track).anyMatch(item.name()::equalsIgnoreCase));
    }

    private boolean holdsAnswers(List<Item> items) {
        return items.stream().anyMatch(this::isTrackWithAnswers);
    }

    /** Whether it is the folder of a track, with an answer where it should be. */
    boolean isTrackWithAnswers(Item item) {
        try {
            return isTrackWith(item, Search::isAnswerTo);
        } catch (IOException e) {
            return false; // it shows when it is opened
        }
    }

    /** Whether a track has something that may be meant for an answer, such as {@code tree.jsh.txt}. */
    private boolean holdsLikenesses(List<Item> items) throws IOException {
        for (Item item : items) {
            if (isTrackWith(item, Search::isLikeAnswerTo)) {
                return true;
            }
        }
        return false;
    }

    /** @param isMeant whether a file goes with an exercise of that track */
    private boolean isTrackWith(Item item, BiPredicate<String, Item> isMeant) throws IOException {
        if (!isFolder(item) || !holdsTracks(List.of(item))) {
            return false;
        }
        List<Item> inside = visible(item);
        return known.stream()
                .filter(exercise -> item.name().equalsIgnoreCase(track(exercise)))
                .anyMatch(exercise -> inside.stream().anyMatch(file -> isMeant.test(exercise, file)));
    }

    /**
     * The folders and zips that hold answers in their places: the given one, or else what {@code /submit} has written in it,
     * or else whatever in it leads to answers, or cannot be read. If nothing does, the one that can say why, or the given one.
     */
    List<Item> homes(Item top) {
        List<Item> homes = homes(top, 0);
        if (folders < 0 || zips < 0) {
            remarks.add("Not all of it was looked into: it holds too many folders or zips.");
        }
        return homes;
    }

    private List<Item> homes(Item item, int depth) {
        if (!isFolder(item) || depth > DEEPEST) {
            return List.of(item);
        }
        List<Item> inner;
        try {
            inner = inner(visible(item), depth + 1);
        } catch (IOException e) {
            return List.of(item); // whoever opens it is told why that cannot be done
        }
        List<Item> homes = new ArrayList<>();
        for (Item each : inner) {
            homes.addAll(homes(each, depth + 1));
        }
        return homes.isEmpty() ? List.of(item) : homes;
    }

    private List<Item> inner(List<Item> visible, int depth) throws IOException {
        if (holdsAnswers(visible) || holdsLikenesses(visible)) {
            passOver(visible.stream().filter(item -> !isTrackWithAnswers(item) && !isWritten(item)), "a track", depth);
            return List.of();
        }
        Optional<Item> written = visible.stream()
                .filter(item -> isWritten(item) && leads(item, depth))
                .findFirst();
        if (written.isPresent()) {
            passOver(visible.stream().filter(item -> item != written.get()), "the folder submission", depth);
            return List.of(written.get());
        }
        List<Item> leading =
                visible.stream().filter(item -> leads(item, depth, true)).toList();
        List<Item> only = visible.stream()
                .filter(item -> isZip(item) || isFolder(item) && visible.size() == 1 && !holdsTracks(visible))
                .toList();
        List<Item> followed = !leading.isEmpty() ? leading : only.size() == 1 ? only : List.of();
        if (!followed.isEmpty()) {
            visible.stream()
                    .filter(item -> item.kind() == Item.Kind.FILE && !followed.contains(item))
                    .forEach(strays::add);
        }
        return followed;
    }

    /** The files that lie around the homes: one may be meant for an answer. */
    List<Item> strays() {
        return strays;
    }

    private static boolean isWritten(Item item) {
        return isFolder(item) && isSubmitted(item);
    }

    private void passOver(Stream<Item> others, String found, int depth) {
        others.filter(other -> leads(other, depth, true))
                .forEach(other ->
                        remarks.add(other.shown() + " is not looked into, since " + found + " lies beside it."));
    }

    /** Where files lie that are called like an answer to one of these, whatever is around them: by exercise. */
    Map<String, String> namesakes(Item top, Collection<String> exercises) {
        Map<String, String> found = new LinkedHashMap<>();
        collectNamesakes(top, 0, exercises, found);
        return found;
    }

    private void collectNamesakes(Item folder, int depth, Collection<String> exercises, Map<String, String> found) {
        List<Item> visible;
        try {
            visible = visible(folder);
        } catch (IOException e) {
            return; // that has its own remark
        }
        for (Item item : visible) {
            if (isFolder(item) && depth <= DEEPEST && --folders >= 0) {
                collectNamesakes(item, depth + 1, exercises, found);
            } else if (isZip(item) && opensZips && --zips >= 0) {
                namesakesInZip(item, exercises)
                        .forEach((exercise, place) -> found.putIfAbsent(exercise, place + " in " + item.shown()));
            } else if (item.kind() == Item.Kind.FILE) {
                exercises.stream()
                        .filter(exercise -> item.name().equalsIgnoreCase(name(exercise) + ".jsh"))
                        .forEach(exercise -> found.putIfAbsent(exercise, item.shown()));
            }
        }
    }

    private Map<String, String> namesakesInZip(Item item, Collection<String> exercises) {
        try (Zip zip = Zip.open(item.bytes(Zip.LARGEST))) {
            return inZip(known, remarks).namesakes(zip.root(), exercises);
        } catch (IOException e) {
            return Map.of(); // that has its own remark
        }
    }

    /** Whether there are answers in that folder or zip, however deep. */
    boolean leadsToAnswers(Item item) {
        return leads(item, 0);
    }

    private boolean leads(Item item, int depth) {
        return leads(item, depth, false);
    }

    /** @param ifUnread what to say of one that cannot be read */
    private boolean leads(Item item, int depth, boolean ifUnread) {
        try {
            if (isZip(item)) {
                return opensZips && --zips >= 0 && zipLeads(item);
            }
            if (!isFolder(item) || depth > DEEPEST || --folders < 0) {
                return false;
            }
            List<Item> visible = visible(item);
            return holdsAnswers(visible)
                    || holdsLikenesses(visible)
                    || Stream.concat(
                                    visible.stream().filter(Search::isWritten),
                                    visible.stream().filter(inner -> !isWritten(inner)))
                            .anyMatch(inner -> leads(inner, depth + 1));
        } catch (IOException e) {
            return ifUnread;
        }
    }

    private boolean zipLeads(Item item) throws IOException {
        try (Zip zip = Zip.open(item.bytes(Zip.LARGEST))) {
            return inZip(known, new ArrayList<>()).leadsToAnswers(zip.root());
        }
    }
}
