package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.batch.TermLedger.Week;

/** Writes what a {@link TermLedger} knows as the files that a teacher has: downloads, the roster, the rubric and the term's file. */
final class TermFolder {
    final Map<String, String> names = new HashMap<>();
    final Map<String, Integer> studentIds = new HashMap<>();
    /** The learners whose extension has a name that fits nobody. */
    final Set<String> misspelled = new HashSet<>();

    private final TermLedger ledger;
    private final MadeUpSite site;
    private final ServedClass served;

    TermFolder(TermLedger ledger, MadeUpSite site, ServedClass served) {
        this.ledger = ledger;
        this.site = site;
        this.served = served;
        for (String learner : TermLedger.LEARNERS) {
            names.put(learner, learner);
            studentIds.put(learner, 21000 + MadeUpSite.userId(learner));
        }
    }

    Path writeDownload(Week week, String name) throws IOException {
        Path folder = served.submissions.resolve(name);
        site.write(folder, ledger.download(week).values(), names::get, 0);

        return folder;
    }

    /** Canvas's export, or for Moodle that week's grading worksheet. Moodle's download has no id that would outlast a new name. */
    void writeRoster(Week week) throws IOException {
        String header = site == MadeUpSite.MOODLE
                ? "Full name,Username,ID number,Quorumbook,Identifier,Grade,Maximum Grade,Last modified (submission),Last modified (grade)\n"
                : "Student,SIS Login ID,SIS User ID,ID\n";
        AtomicFiles.write(
                served.roster,
                header
                        + lines(
                                ledger.roster,
                                each -> "%s,%s,%d,%s"
                                        .formatted(
                                                names.get(each),
                                                each,
                                                studentIds.get(each),
                                                site == MadeUpSite.MOODLE
                                                        ? worksheetCells(each, week)
                                                        : MadeUpSite.userId(each))));
    }

    private String worksheetCells(String learner, Week week) {
        String time = Optional.ofNullable(ledger.download(week).get(learner))
                .map(each -> MadeUpSite.time(each, MadeUpSite.MOODLE_TIME))
                .orElse("-");
        return "%s,Participant %s,,100,\"%s\",-".formatted(learner, MadeUpSite.participant(learner, week), time);
    }

    void writeRules() throws IOException {
        AtomicFiles.write(
                served.rubric,
                "exercises:\n"
                        + lines(
                                TermLedger.EXERCISES,
                                each -> "  zookeeper/%s: %d".formatted(each, ledger.maxima.get(each) / 100)));
        AtomicFiles.write(served.term, "assignments:\n" + lines(TermLedger.WEEKS, this::assignment));
    }

    private String assignment(Week week) {
        String extensions = ledger.extensions.entrySet().stream()
                .map(each -> "%s: '2097-03-%02d 23:59'"
                        .formatted(
                                misspelled.contains(each.getKey())
                                        ? each.getKey() + " able"
                                        : studentIds.get(each.getKey()),
                                week.dueDay() + each.getValue()))
                .collect(Collectors.joining(", "));
        return "- {name: %s, exercises: %s, due: '2097-03-%02d 23:59 UTC', late: 10%% per day, extensions: {%s}}"
                .formatted(week.name(), week.exercises(), week.dueDay(), extensions);
    }

    private static <T> String lines(Collection<T> items, Function<T, String> line) {
        return items.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }
}
