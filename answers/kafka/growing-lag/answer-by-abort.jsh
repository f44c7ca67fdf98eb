// Writes the abort marker to the partition. The offset is the one of this draw.
// cause: open-transaction
kafka-transactions abort --topic $topic --partition $partition --start-offset 11
