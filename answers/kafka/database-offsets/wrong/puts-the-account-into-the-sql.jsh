// caught by: payments-are-added
// An apostrophe in the account's name ends the SQL string.
// the model answer
void add(Connection db, ConsumerRecord<String, String> payment) throws SQLException {
    if (advance(db, payment.partition(), payment.offset())) {
        update(db, "UPDATE totals SET total = total + ? WHERE account = '" + payment.key() + "'", Long.parseLong(payment.value()));
    }
}
