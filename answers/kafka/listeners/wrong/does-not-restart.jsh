// caught by: both-partitions-take-writes
// The broker registers its addresses only when it starts.
/config kafka2 advertised.listeners=CLIENT://127.0.0.1:{kafka2.port}
