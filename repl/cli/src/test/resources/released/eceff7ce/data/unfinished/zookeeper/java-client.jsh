zk create /try
int visits = 3;
