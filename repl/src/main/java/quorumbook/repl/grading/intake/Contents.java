package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is in one submission, wherever it lies: each exercise is taken from the only place that has it. */
final class Contents {
    /** More than that is a class, or made to fill the memory. */
    private static final int MOST_PLACES = 30;

    private final Collection<String> exercises;
    private final Collection<String> known;
    private final List<String> remarks;

    /** @param remarks takes what is to be said of this submission */
    Contents(Collection<String> exercises, Collection<String> known, List<String> remarks) {
        this.exercises = exercises;
        this.known = known;
        this.remarks = remarks;
    }

    /**
     * Of a folder or a zip.
     *
     * @throws Refusal if it is neither, or cannot be opened for a reason of the learner's
     */
    Map<String, Handed> of(Path submission) throws IOException {
        if (Files.isDirectory(submission)) {
            Search search = Search.in(known, remarks);
            Item top = DiskItem.folder(submission);
            return withRemarks(of(search.homes(top), search), Search.in(known, remarks), top);
        }
        if (!Files.isRegularFile(submission)) {
            throw new Refusal("The submission is neither a folder nor a zip.");
        }
        try (InputStream in = Files.newInputStream(submission);
                Zip zip = opened(in.readNBytes(Zip.LARGEST + 1))) {
            return withRemarks(of(zip), Search.inZip(known, remarks), zip.root());
        }
    }

    /** Whoever has put an answer where nobody looks for it has not handed in nothing. */
    private Map<String, Handed> withRemarks(Map<String, Handed> taken, Search search, Item top) {
        List<String> missing =
                exercises.stream().filter(each -> !taken.containsKey(each)).toList();
        search.namesakes(top, missing)
                .forEach((exercise, place) -> remarks.add(place + " is not taken for " + exercise + "."));
        return taken;
    }

    private Zip opened(byte[] bytes) throws Refusal {
        if (bytes.length > Zip.LARGEST) {
            throw new Refusal("The zip is larger than " + Item.size(Zip.LARGEST) + ".");
        }
        if (!Intake.isZip(bytes)) {
            throw new Refusal("The submission is neither a folder nor a zip.");
        }
        return Zip.open(bytes);
    }

    private Map<String, Handed> of(Zip zip) throws IOException {
        if (!zip.odd().isEmpty()) {
            remarks.add(zip.odd().size() + " of the zip's names lead elsewhere and are not taken, such as '"
                    + zip.odd().get(0) + "'.");
        }
        Search search = Search.inZip(known, remarks);
        List<Item> homes = search.homes(zip.root());
        Optional<Item> packed =
                homes.stream().filter(home -> !Search.isFolder(home)).findFirst();
        if (packed.isPresent()) {
            throw new Refusal(packed.get().shown() + " is a zip in a zip, which is not opened. Hand in what is in it.");
        }
        return of(homes, search);
    }

    private Map<String, Handed> of(List<Item> homes, Search search) throws IOException {
        Map<String, Map<String, Handed>> places = new LinkedHashMap<>();
        if (homes.size() == 1) {
            places.put(homes.get(0).shown(), in(homes.get(0), search));
        } else {
            String some = homes.get(0).shown() + " and " + homes.get(1).shown();
            if (homes.size() > MOST_PLACES) {
                throw new Refusal("There are answers in " + homes.size() + " places in it, such as " + some
                        + ". If it is a class, give that folder by itself.");
            }
            remarks.add("Put together from " + homes.size() + " places, such as " + some
                    + ". If these are two people's, give the folder around them by itself.");
            homes.forEach(home -> places.put(home.shown(), inOrWhyNot(home, search)));
        }
        Map<String, Handed> strays = strays(search.strays());
        if (!strays.isEmpty()) {
            places.put("what lies beside", strays);
        }
        return together(places);
    }

    private Map<String, Handed> in(Item home, Search search) throws IOException {
        if (Search.isFolder(home)) {
            return new Collecting(exercises, search, remarks).take(home);
        }
        try (Zip zip = opened(home.bytes(Zip.LARGEST))) {
            return of(zip);
        }
    }

    /** One place that cannot be opened must not spoil the others; and nobody knows what is in it. */
    private Map<String, Handed> inOrWhyNot(Item home, Search search) {
        try {
            return in(home, search);
        } catch (Refusal e) {
            return all(exercises, new Handed.Unopened(home.shown() + ": " + e.getMessage()));
        } catch (IOException e) {
            return all(exercises, Collecting.handed(e, home.shown()));
        }
    }

    /** The same for every exercise. */
    static Map<String, Handed> all(Collection<String> exercises, Handed why) {
        Map<String, Handed> all = new LinkedHashMap<>();
        exercises.forEach(exercise -> all.put(exercise, why));
        return all;
    }

    /** What may have been meant for an answer, and does not lie where answers do. */
    private Map<String, Handed> strays(List<Item> strays) {
        Map<String, Handed> found = new LinkedHashMap<>();
        for (Item stray : strays) {
            if (Intake.isOtherArchive(stray.name())) {
                all(exercises, new Handed.Unopened(stray.shown() + " is not opened: hand in a folder or a zip."))
                        .forEach(found::putIfAbsent);
            }
            exercises.stream()
                    .filter(exercise -> Search.isLikeAnswerTo(exercise, stray))
                    .forEach(exercise -> found.put(
                            exercise,
                            new Handed.Unopened(stray.shown() + " is not taken: the place of an answer is " + exercise
                                    + ".jsh, in the folder of its track.")));
        }
        return found;
    }

    /** @param places what was found in each, by its name */
    Map<String, Handed> together(Map<String, Map<String, Handed>> places) {
        Map<String, Handed> together = new LinkedHashMap<>();
        for (String exercise : exercises) {
            Map<Handed, String> found = new LinkedHashMap<>();
            places.forEach((place, handed) ->
                    Optional.ofNullable(handed.get(exercise)).ifPresent(each -> found.putIfAbsent(each, place)));
            List<Handed> texts = found.keySet().stream()
                    .filter(Handed.Text.class::isInstance)
                    .toList();
            // One that is refused may be the newer one.
            List<Handed> own = found.keySet().stream()
                    .filter(each -> each instanceof Handed.Text || each instanceof Handed.Refused)
                    .toList();
            if (!texts.isEmpty() && own.size() > 1) {
                String why = "There is more than one " + exercise + ": in " + found.get(own.get(0)) + " and in "
                        + found.get(own.get(1)) + ". Hand in one of them.";
                remarks.add(why);
                together.put(exercise, new Handed.Unopened(why));
            } else {
                (texts.isEmpty() ? found.keySet() : texts)
                        .stream().findFirst().ifPresent(each -> together.put(exercise, each));
                found.keySet().stream()
                        .map(Handed::why)
                        .filter(why -> places.size() > 1 && !why.isEmpty() && !remarks.contains(why))
                        .forEach(remarks::add);
            }
        }
        return together;
    }
}
