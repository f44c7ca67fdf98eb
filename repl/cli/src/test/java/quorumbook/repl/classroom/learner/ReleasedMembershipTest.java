package quorumbook.repl.classroom.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.entry;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Timing;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.page.CapturingScreen;

/** Commit 23eb7738 wrote this data folder. Never regenerate it: users have such files. */
class ReleasedMembershipTest {
    private static final Path DATA =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/23eb7738/data");
    private static final Path CLASS = DATA.resolve("../../eceff7ce/class");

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

    @Test
    void theWorkbookOfCommitEceff7ceKeepsItsHandInAndItsUnsentQuestion() {
        Membership ana = ofCommitEceff7ce("ana");

        assertThat(ana.name()).isEqualTo("Ana");
        assertThat(ana.state()).isEqualTo(Membership.State.JOINED);
        assertThat(ana.stored().orElseThrow())
                .containsExactly(entry("zookeeper/tree", Welcome.digest(handedIn("Ana"))));
        assertThat(ana.dueDates()).singleElement().satisfies(week -> {
            assertThat(week.due()).isEqualTo("2027-01-09T12:25:00Z");
            assertThat(week.handedIn()).containsExactly(entry("zookeeper/tree", Timing.CLASS_WAS_OFF));
        });
        assertThat(ana.unsent().handIns()).isEmpty();
        assertThat(ana.unsent().questions()).extracting(HelpRequest::question).containsExactly("Is the class over?");
    }

    @Test
    void anUnsentHandInOfCommitEceff7ceKeepsItsTextAndItsTime() {
        assertThat(ofCommitEceff7ce("ben-before-delivery").unsent().handIns())
                .containsExactly(new Outbox.HandIn(
                        "zookeeper/tree",
                        handedIn("Ben"),
                        false,
                        Optional.of(Instant.parse("2027-01-09T12:25:42.269326355Z"))));
    }

    private static Membership ofCommitEceff7ce(String learner) {
        return new MembershipFile(Optional.of(CLASS.resolve(learner + "/classes.json")), new CapturingScreen())
                .all()
                .get(0);
    }

    private static String handedIn(String learner) {
        Path file = CLASS.resolve("classroom/submissions/" + learner + "/zookeeper/tree.jsh");
        return contentOf(file.toFile(), StandardCharsets.UTF_8);
    }
}
