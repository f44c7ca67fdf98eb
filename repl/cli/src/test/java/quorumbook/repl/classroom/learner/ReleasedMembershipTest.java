package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.page.CapturingScreen;

/** Commit 23eb7738 wrote this data folder. Never regenerate it: users have such files. */
class ReleasedMembershipTest {
    private static final Path DATA =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/23eb7738/data");

    @Test
    void theWorkbookKnowsThatItHasHandedInAndWhatTheWorkIsWorth() {
        Membership ana = new MembershipFile(Optional.of(DATA.resolve("classes.json")), new CapturingScreen())
                .all()
                .get(0);

        assertThat(ana.accepted()).isTrue();
        assertThat(ana.mayHaveHandedIn("zookeeper/tree")).isTrue();
        assertThat(ana.stored()).as("digests of other lines than today's").isEmpty();
        assertThat(ana.dueDates().get(0).worthOf("zookeeper/tree")).contains(new DueDate.Worth("5", false));
    }

    @Test
    void theWorkbookOfCommitD1a11377KeepsItsClassAndItsHandIn() {
        Membership cy = new MembershipFile(
                        Optional.of(DATA.resolve("../../d1a11377/class/data/classes.json")), new CapturingScreen())
                .all()
                .get(0);

        assertThat(cy.name()).isEqualTo("Cy");
        assertThat(cy.stored().orElseThrow()).containsOnlyKeys("zookeeper/tree");
    }
}
