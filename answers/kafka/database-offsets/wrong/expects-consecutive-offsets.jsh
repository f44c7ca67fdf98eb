// caught by: payments-are-added
// It takes a record for a duplicate unless its offset is exactly the stored one.
// the model answer
boolean advance(Connection db, int partition, long offset) throws SQLException {
    return update(db, "UPDATE offsets SET next = ? WHERE part = ? AND next = ?", offset + 1, partition, offset) == 1;
}
