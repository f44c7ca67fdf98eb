// play zookeeper --servers 1
zk create /order paid
// failed at the prompt
zk get /missing
//// job /open Reader.jsh
String text = new String(zk.getData("/order", false, null), StandardCharsets.UTF_8);
System.out.println("The order is " + text);
//// end of job
/await job 1 "The order is paid"
zk set /order shipped
