package quorumbook.labs.zookeeper.lock;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Who of the copies meets with what, drawn for each trial: a program that has been told its place in the queue knows
 * nothing of what awaits it. Copies are numbered from 1, as they come.
 *
 * @param unheard who hears no answer to its create, and works and releases all the same: what it made of that shows then
 * @param unasked whose create never reaches the server
 * @param late who is told of one before it that has gone when it comes to watch it
 * @param diesWaiting who dies before it has the lock
 * @param holders the others, in the order in which they hold the lock
 */
record LockRoles(int unheard, int unasked, int late, int diesWaiting, List<Holder> holders) {
    LockRoles {
        holders = List.copyOf(holders);
    }

    /** What ends a holder's time. */
    enum Fate {
        RELEASES,
        DIES,
        LOSES_ITS_ZNODE,
        IS_CUT_OFF
    }

    record Holder(int copy, Fate fate) {}

    static LockRoles draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        // Somebody has to be told of its death, so it is not the last.
        int diesWaiting = random.nextInt(2, LockScenario.COPIES);
        List<Fate> fates = fates(random);
        List<Holder> holders = new ArrayList<>();
        for (int copy : IntStream.rangeClosed(1, LockScenario.COPIES)
                .filter(copy -> copy != diesWaiting)
                .toArray()) {
            holders.add(new Holder(copy, fates.get(holders.size())));
        }
        // The first one finds nobody to wait for.
        // The unasked one comes behind the unheard one: whoever gives up is told of a znode that is there.
        int[] releasing = holders.stream()
                .filter(holder -> holder.fate() == Fate.RELEASES)
                .mapToInt(Holder::copy)
                .filter(copy -> copy > 1 && copy < LockScenario.COPIES)
                .toArray();
        int unheard = releasing[random.nextInt(releasing.length)];
        int unasked = random.nextInt(unheard + 1, LockScenario.COPIES + 1);
        int[] others = IntStream.rangeClosed(2, LockScenario.COPIES)
                .filter(copy -> copy != unheard && copy != unasked)
                .toArray();
        int late = others[random.nextInt(others.length)];
        return new LockRoles(unheard, unasked, late, diesWaiting, holders);
    }

    /** Of those that hold the lock, in their order. */
    private static List<Fate> fates(SplittableRandom random) {
        List<Fate> left = new ArrayList<>(List.of(Fate.DIES, Fate.LOSES_ITS_ZNODE, Fate.IS_CUT_OFF));
        left.addAll(Collections.nCopies(LockScenario.COPIES - 5, Fate.RELEASES));
        List<Fate> fates = new ArrayList<>();
        while (!left.isEmpty()) {
            fates.add(left.remove(random.nextInt(left.size())));
        }
        // Whoever has lost its znode is told so by an event, and has the time to notice that the other one has.
        int znode = fates.indexOf(Fate.LOSES_ITS_ZNODE);
        int session = fates.indexOf(Fate.IS_CUT_OFF);
        if (session < znode) {
            Collections.swap(fates, session, znode);
        }
        // Nobody would follow the last.
        fates.add(Fate.RELEASES);
        return fates;
    }

    int cutOff() {
        return whoever(Fate.IS_CUT_OFF);
    }

    int losesItsZnode() {
        return whoever(Fate.LOSES_ITS_ZNODE);
    }

    private int whoever(Fate fate) {
        return holders.stream()
                .filter(holder -> holder.fate() == fate)
                .findFirst()
                .orElseThrow()
                .copy();
    }
}
