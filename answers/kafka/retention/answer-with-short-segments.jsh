/predict first-offset 5
kafka-configs --alter --topic $addresses --add-config cleanup.policy=[compact,delete],retention.ms=-1,segment.ms=5000,min.cleanable.dirty.ratio=0.01
echo "$customer:GONE" | kafka-console-producer --topic $addresses --reader-property parse.key=true --reader-property key.separator=: --reader-property null.marker=GONE
kafka-configs --alter --entity-type topics --entity-name $clicks --add-config retention.ms=259200000
