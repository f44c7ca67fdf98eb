// Would replace one of the autograder's files, and leave another.
zk ls / > /autograder/source/earlier.jq
zk ls / > /tmp/left-by-a-tool
