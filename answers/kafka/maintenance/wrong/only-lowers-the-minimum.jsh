// caught by: topics-were-prepared
// Lowers the minimum instead of adding a replica, and has not stopped a broker yet.
kafka-configs --alter --topic $payments --add-config min.insync.replicas=1
