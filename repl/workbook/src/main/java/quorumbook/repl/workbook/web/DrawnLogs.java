package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.observe.replica.LogGrid;

/** The Kafka records that the live page draws, by partition. {@code followed} is the partition shown by default, and may be empty. */
record DrawnLogs(Map<String, LogGrid> grids, Map<String, Instant> changedAt, String followed) {
    static final DrawnLogs NONE = new DrawnLogs(Map.of(), Map.of(), "");
    /**
     * The view stays on a partition that has changed within this time, so that it does not jump between busy partitions. Only a partition
     * whose replicas differ can take the view earlier.
     */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(2);
    /**
     * A change counts as this much newer if the partition's replicas differ. A restarted broker changes many partitions, and a partition
     * that loses records matters most.
     */
    private static final Duration BONUS_FOR_DIFFERING_REPLICAS = Duration.ofSeconds(15);

    DrawnLogs updated(Map<String, LogGrid> newGrids, Instant at) {
        Map<String, Instant> changes = new TreeMap<>();
        newGrids.forEach((name, grid) -> {
            LogGrid before = grids.get(name);
            boolean hasChanged = before == null
                    ? grid.offsets().isEmpty() || grid.hasDifferences()
                    : !cells(before).equals(cells(grid));
            Instant rank = grid.hasDifferences() ? at.plus(BONUS_FOR_DIFFERING_REPLICAS) : at;
            changes.put(name, hasChanged ? rank : changedAt.getOrDefault(name, Instant.EPOCH));
        });
        boolean isBusy = changes.getOrDefault(followed, Instant.EPOCH).isAfter(at.minus(QUIET_PERIOD));
        String next = changes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(latest -> !isBusy || latest.getValue().isAfter(at))
                .map(Map.Entry::getKey)
                .orElse(followed);
        return new DrawnLogs(newGrids, changes, next);
    }

    private static List<Map<Long, LogGrid.Cell>> cells(LogGrid grid) {
        return grid.rows().stream().map(LogGrid.Row::cells).toList();
    }
}
