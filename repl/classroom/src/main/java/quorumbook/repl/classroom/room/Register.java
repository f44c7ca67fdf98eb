package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.classroom.protocol.Json;

/**
 * The teacher's renames, merges and removals of workbooks. These edits are stored in one file and move no submissions, so each edit is
 * atomic and can be undone. A workbook is identified by the hash of its token, which no other workbook can ever get.
 *
 * @param mergedInto for a merged workbook, the first workbook of its row on the teacher's page
 */
record Register(boolean joiningClosed, Map<String, String> names, Map<String, String> mergedInto, Set<String> removed) {

    static Register read(Path file) throws IOException {
        return Files.exists(file)
                ? Json.readFile(file, Register.class)
                : new Register(false, Map.of(), Map.of(), Set.of());
    }

    /** A copy whose collections may be changed until it is stored. */
    Register draft(boolean closed) {
        return new Register(closed, new TreeMap<>(names), new TreeMap<>(mergedInto), new TreeSet<>(removed));
    }

    String rowOf(Learner workbook) {
        return mergedInto.getOrDefault(
                workbook.identity().tokenHash(), workbook.identity().tokenHash());
    }

    boolean hasRemoved(Learner workbook) {
        return removed.contains(workbook.identity().tokenHash());
    }

    List<ClassRow> rows(Stream<Learner> workbooks) {
        return workbooks
                .sorted(Comparator.comparing((Learner each) ->
                                mergedInto.containsKey(each.identity().tokenHash()))
                        .thenComparingInt(each -> each.identity().id()))
                .collect(Collectors.groupingBy(this::rowOf, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(row -> new ClassRow(
                        names.getOrDefault(
                                row.getKey(), row.getValue().get(0).identity().name()),
                        row.getValue(),
                        hasRemoved(row.getValue().get(0))))
                .toList();
    }
}
