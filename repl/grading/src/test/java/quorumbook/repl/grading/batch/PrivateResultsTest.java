package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.format.Formats;

/** What a learner receives names nobody else. Each name is a word that no message has. */
@NullMarked
class PrivateResultsTest extends WeeklyClass {
    private static final List<String> NAMES =
            List.of("aardvark", "bandicoot", "capybara", "dormouse", "echidna", "ferret");

    /** Aardvark has a mark, Bandicoot the same text, Capybara two files, Dormouse nothing, Echidna a late upload, and Ferret no row. */
    @Test
    void noPageOrFormatHasAnotherLearnersNameOrId() throws Exception {
        served.formats = Formats.names();
        Files.writeString(
                served.roster,
                "Student,ID\naardvark,70001\nbandicoot,70002\ncapybara,70003\ndormouse,70004\nechidna,70005\n");
        Files.writeString(
                served.term,
                TERM.replaceFirst(
                        "per day", "per day, extensions: {dormouse: 2026-03-05 23:59, ferret x: 2026-03-05 23:59}"));
        AtomicFiles.write(
                served.out.resolve("overrides.csv"), "student,exercise,points,comment\naardvark,tree,7,Well argued\n");

        grade(
                download(
                        "submissions",
                        "aardvark_70001_1_tree.jsh=3",
                        "bandicoot_70002_2_tree.jsh=3",
                        "capybara_70003_3_tree.jsh=1",
                        "capybara_70003_4_tree (1).jsh=5",
                        "echidna_LATE_70005_5_tree.jsh=5",
                        "ferret_70006_6_tree.jsh=4"),
                "tree");

        assertThat(questions()).anyMatch(id -> id.startsWith("whose/ferret"));
        for (int i = 0; i < NAMES.size(); i++) {
            String name = NAMES.get(i);
            String id = "7000" + (i + 1);
            String[] ofOthers = Stream.concat(
                            NAMES.stream(), IntStream.rangeClosed(70001, 70006).mapToObj(each -> "_" + each))
                    .filter(each -> !each.equals(name) && !each.endsWith(id))
                    .toArray(String[]::new);
            assertThat(filesOf(name))
                    .as("the files of %s", name)
                    .hasSizeGreaterThan(5)
                    .allSatisfy(file ->
                            assertThat(file).content(StandardCharsets.UTF_8).doesNotContainIgnoringCase(ofOthers));
        }
    }

    private List<Path> filesOf(String name) throws IOException {
        try (Stream<Path> all = Files.walk(served.out)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> served.out.relativize(file).toString().contains(name))
                    .toList();
        }
    }
}
