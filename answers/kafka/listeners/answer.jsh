// kafka2 advertises kafka1's port. {kafka2.port} stands for the second port in bootstrapServers().
/config kafka2 advertised.listeners=CLIENT://127.0.0.1:{kafka2.port}
/restart kafka2
/await
