package quorumbook.labs.zookeeper.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockRolesTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 7, 4711, -3, Long.MAX_VALUE})
    void threeLoseTheLockAndTheOthersRelease(long seed) {
        LockRoles roles = LockRoles.draw(seed);

        assertThat(roles.holders())
                .extracting(LockRoles.Holder::copy)
                .isSorted()
                .doesNotContain(roles.diesWaiting());
        assertThat(roles.holders().stream().map(LockRoles.Holder::fate).filter(fate -> fate != LockRoles.Fate.RELEASES))
                .containsExactlyInAnyOrder(
                        LockRoles.Fate.DIES, LockRoles.Fate.LOSES_ITS_ZNODE, LockRoles.Fate.IS_CUT_OFF);
        assertThat(roles.holders().get(6)).isEqualTo(new LockRoles.Holder(8, LockRoles.Fate.RELEASES));
    }

    @Test
    void whoeverIsUnheardWorksAndReleases() {
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw))
                .allMatch(roles ->
                        roles.holders().contains(new LockRoles.Holder(roles.unheard(), LockRoles.Fate.RELEASES)));
    }

    @Test
    void noTwoOfTheseMeetWhileOneJoins() {
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw))
                .allMatch(roles -> Set.of(1, roles.unheard(), roles.unasked(), roles.late())
                                .size()
                        == 4);
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw).map(LockRoles::late))
                .containsOnly(2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void noPlaceTellsWhoIsCutOffOrUnheardOrDies() {
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw).map(LockRoles::cutOff))
                .containsOnly(2, 3, 4, 5, 6, 7);
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw).map(LockRoles::losesItsZnode))
                .containsOnly(1, 2, 3, 4, 5, 6);
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw).map(LockRoles::unheard))
                .containsOnly(2, 3, 4, 5, 6, 7);
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw).map(LockRoles::diesWaiting))
                .containsOnly(2, 3, 4, 5, 6, 7);
    }

    /** Who is told by an event alone that its znode is gone needs the time that the other one has to notice. */
    @Test
    void whoLosesItsZnodeDoesSoBeforeOneIsCutOff() {
        assertThat(LongStream.range(0, 200).mapToObj(LockRoles::draw))
                .allMatch(roles -> roles.losesItsZnode() < roles.cutOff());
    }

    @Test
    void anotherTrialOfTheSameAttemptIsAnother() {
        assertThat(IntStream.range(0, 5)
                        .mapToObj(trial -> LockRoles.draw(4711 + trial))
                        .collect(Collectors.toSet()))
                .hasSizeGreaterThan(2);
    }
}
