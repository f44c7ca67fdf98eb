package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a class handed in.
 *
 * @param learners one for each submission, no two with the same name, in an order that depends on nothing but their paths
 * @param remarks sentences for the teacher on what is no submission
 */
public record Intakes(List<Intake> learners, List<String> remarks) {
    public Intakes {
        learners = List.copyOf(learners);
        remarks = List.copyOf(remarks);
    }

    /**
     * Opens what {@code grade} was given: submissions, and folders of submissions. A file is one submission. A folder is
     * one if the folder of a track is directly in it, such as {@code zookeeper}; or if it is a git checkout, or holds what
     * {@code /submit} writes, and nothing else in it is a submission; or if it is a copy of this workbook. Any other folder
     * is a class: all in it but files of other kinds is a submission each, and what is hidden is ignored.
     *
     * @param exercises what is taken out of each submission
     * @param known all exercises there are: by their tracks a submission is told from a class, whatever is taken out of it
     * @param earlier whether an earlier run has judged a learner of that name
     * @throws IllegalArgumentException if one of the paths is not there: a sentence that names it
     */
    public static Intakes of(
            List<Path> submissions, Collection<String> exercises, Collection<String> known, Predicate<String> earlier) {
        return new Opening(exercises, known, new Namesakes(earlier)).open(submissions, false);
    }

    /** The same where each path is one submission, whatever it looks like. */
    public static Intakes ofOneEach(
            List<Path> submissions, Collection<String> exercises, Collection<String> known, Predicate<String> earlier) {
        return new Opening(exercises, known, new Namesakes(earlier)).open(submissions, true);
    }

    /** The sentences on all of it, each with the learner whom it is about. */
    public List<String> allRemarks() {
        return Stream.concat(
                        remarks.stream(),
                        learners.stream()
                                .flatMap(each -> each.remarks().stream().map(remark -> each.learner() + ": " + remark)))
                .toList();
    }

    /** Finds the submissions, and opens each. */
    private static final class Opening {
        private final Collection<String> exercises;
        private final Collection<String> known;
        private final Namesakes namesakes;
        private final OneOrMany oneOrMany;
        private final List<String> remarks = new ArrayList<>();
        // Sorted, so that a name does not depend on the order in which the submissions were given.
        private final Set<Path> found = new TreeSet<>();
        /** By folder, the zip of the same name that lies beside it. */
        private final Map<Path, Path> zipped = new HashMap<>();
        /** The only ones in the folders that were given beside others. */
        private final Set<Path> alone = new HashSet<>();

        Opening(Collection<String> exercises, Collection<String> known, Namesakes namesakes) {
            this.exercises = exercises;
            this.known = known;
            this.namesakes = namesakes;
            this.oneOrMany = new OneOrMany(known);
        }

        Intakes open(List<Path> submissions, boolean oneEach) {
            List<Path> given =
                    submissions.stream().map(Opening::real).distinct().toList();
            if (oneEach) {
                found.addAll(given);
            } else {
                given.forEach(each -> find(each, given.size() > 1));
            }
            Map<Path, Intake> opened = new LinkedHashMap<>();
            found.forEach(path -> opened.put(path, opened(path)));
            return new Intakes(namesakes.toldApart(opened, alone), remarks);
        }

        /** Who has unpacked a zip beside it has one submission in two places. */
        private Intake opened(Path path) {
            Intake own = Intake.of(path, exercises, known);
            Path zip = zipped.get(path);
            return zip == null
                    ? own
                    : own.with(Intake.of(zip, exercises, known), String.valueOf(zip.getFileName()), exercises);
        }

        private static Path real(Path submission) {
            try {
                return submission.toRealPath();
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "There is no " + submission + ". Give a folder of submissions, or a submission: a folder, "
                                + "a git checkout, or a zip.",
                        e);
            }
        }

        private void find(Path given, boolean besideOthers) {
            if (isOutput(given)) {
                remarks.add(shownName(given) + " is what an earlier run wrote, and is not taken.");
                return;
            }
            try {
                if (!Files.isDirectory(given) || oneOrMany.isOne(given)) {
                    found.add(given);
                    return;
                }
                List<DiskItem> here = learners(given);
                here.forEach(each -> found.add(each.path()));
                List<DiskItem> answering =
                        here.stream().filter(oneOrMany::leadsToAnswers).limit(2).toList();
                if (answering.size() < 2) {
                    remarks.add(shownName(given) + " is taken for a class in which "
                            + (answering.isEmpty()
                                    ? "nobody"
                                    : "only " + answering.get(0).shown())
                            + " has handed in answers. If it is one learner's, add --one"
                            + (answering.isEmpty()
                                    ? "."
                                    : "; if the class is in " + answering.get(0).shown() + ", give that."));
                    here.stream().filter(each -> besideOthers).forEach(each -> alone.add(each.path()));
                }
            } catch (IOException e) {
                // What it is cannot be told; opened as a submission, it says why.
                found.add(given);
            }
        }

        private static String shownName(Path path) {
            return Names.shown(String.valueOf(path.getFileName()));
        }

        /** What may be somebody's in that class. */
        private List<DiskItem> learners(Path group) throws IOException {
            List<DiskItem> learners = new ArrayList<>();
            Map<String, Path> folders = new HashMap<>();
            for (DiskItem child : DiskItem.folder(group).entries()) {
                Optional<String> why = child.isVisible() ? whyNot(child) : Optional.empty();
                // In the order of names a folder comes before its zip.
                Optional<Path> unpacked = Optional.ofNullable(folders.get(child.name()));
                if (why.isPresent()) {
                    remarks.add(child.shown() + " in " + Names.shown(group.toString()) + " " + why.get()
                            + ", and is not taken.");
                } else if (unpacked.isPresent()) {
                    zipped.put(unpacked.get(), child.path());
                } else if (child.isVisible()) {
                    learners.add(child);
                    // Where this machine has no letters for a name, two names may look the same.
                    if (Search.isFolder(child) && child.name().indexOf('\ufffd') < 0) {
                        folders.put(child.name() + ".zip", child.path());
                    }
                }
            }
            return learners;
        }

        private static Optional<String> whyNot(DiskItem child) {
            if (isOutput(child.path())) {
                return Optional.of("is what an earlier run wrote");
            }
            return child.kind() != Item.Kind.FILE || Intake.isArchive(child.path()) || isAnswer(child)
                    ? Optional.empty()
                    : Optional.of("is no submission, which is a folder or a zip");
        }

        /**
         * Whether grading wrote into that folder: it may lie among the submissions. A run that was ended before its first
         * verdict has left no index, and a copy may lack what is hidden.
         */
        private static boolean isOutput(Path folder) {
            return Files.isDirectory(folder.resolve("receipts"))
                    && Stream.of("index.jsonl", ".lock").anyMatch(file -> Files.isRegularFile(folder.resolve(file)));
        }

        /** It cannot be taken, since nobody knows for which exercise; but whoever handed it in must not vanish. */
        private static boolean isAnswer(DiskItem file) {
            return file.name().toLowerCase(Locale.ROOT).matches("(?s).*\\.(jsh|java)");
        }
    }
}
