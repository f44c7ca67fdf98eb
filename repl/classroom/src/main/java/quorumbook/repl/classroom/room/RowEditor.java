package quorumbook.repl.classroom.room;

import java.io.IOException;
import quorumbook.repl.classroom.protocol.SafeText;

/** The teacher's edits to the list of learners. An invalid edit throws {@link IllegalArgumentException} with a message for the teacher. */
public record RowEditor(Room room) {

    public void rename(int id, String typedName) throws IOException {
        String name = SafeText.name(typedName);
        room.updateRegister(register -> {
            if (room.rows().stream()
                    .anyMatch(row ->
                            row.id() != id && !row.removed() && row.name().equalsIgnoreCase(name))) {
                throw new IllegalArgumentException(
                        "Another learner has that name. Merge the two if they are one person, or add the student id.");
            }
            register.names().put(register.rowOf(room.row(id).workbooks().get(0)), name);
        });
    }

    public void merge(int id, int intoId) throws IOException {
        room.updateRegister(register -> {
            ClassRow from = room.row(id);
            ClassRow into = room.row(intoId);
            if (id == intoId || from.removed() || into.removed()) {
                throw new IllegalArgumentException("Choose two different learners who are not removed.");
            }
            from.tokenHashes()
                    .forEach(workbook -> register.mergedInto()
                            .put(workbook, register.rowOf(into.workbooks().get(0))));
        });
    }

    /** Undoes the merges of that row. */
    public void separate(int id) throws IOException {
        room.updateRegister(register -> room.row(id).tokenHashes().forEach(register.mergedInto()::remove));
    }

    public void remove(int id) throws IOException {
        room.updateRegister(register -> register.removed().addAll(room.row(id).tokenHashes()));
    }

    public void restore(int id) throws IOException {
        room.updateRegister(register -> room.row(id).tokenHashes().forEach(register.removed()::remove));
    }
}
