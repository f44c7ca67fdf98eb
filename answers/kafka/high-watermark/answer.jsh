// Consumers stop at the high watermark. kafka1 truncates to where kafka2's epoch starts, which is kafka2's log end.
/predict readable 5
/predict truncates-to 9
/kill kafka1
/resume kafka2
/await
/start kafka1 kafka3
/await
