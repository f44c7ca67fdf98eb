// kafka/retention, answered for draw 544352347
// /answer opened: no
// Ctrl-C at the prompt, stop after 21 s
kafka-console-consumer --topic $clicks --group readers
