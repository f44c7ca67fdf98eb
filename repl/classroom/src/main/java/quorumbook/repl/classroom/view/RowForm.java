package quorumbook.repl.classroom.view;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.classroom.room.Room;

/** The dialog in which the teacher edits one learner's row. */
public record RowForm(List<ClassRow> rows, Optional<ClassRow> chosen, boolean joiningClosed) {

    /** Shows the row with that id, or the first row if there is no such row. */
    public static RowForm of(Room room, String id) {
        List<ClassRow> rows = room.rows().stream()
                .sorted(Comparator.comparing(ClassRow::removed)
                        .thenComparing(ClassRow::name, Collator.getInstance(Locale.ROOT)))
                .toList();
        return new RowForm(
                rows,
                rows.stream()
                        .filter(row -> Integer.toString(row.id()).equals(id))
                        .findFirst()
                        .or(() -> rows.stream().findFirst()),
                room.isJoiningClosed());
    }
}
