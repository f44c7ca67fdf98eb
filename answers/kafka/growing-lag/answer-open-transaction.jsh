// There is no error: the consumer waits behind an open transaction. Abort it.
// cause: open-transaction
kafka-transactions list
kafka-transactions forceTerminateTransaction --transactionalId import-$topic
