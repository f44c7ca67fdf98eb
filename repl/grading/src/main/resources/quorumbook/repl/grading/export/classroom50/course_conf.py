# What autograder.py grades.

# The exercises, separated by commas. `./quorumbook lab` lists all.
exercises="zookeeper/tree,zookeeper/node-kinds"

# The public URL of a Quorumbook package (.tar.gz), with its .sha256 file beside it.
package=""

# Used if package is empty: the git URL of a public copy of Quorumbook, without its folder answers/.
repository=""

# Seconds after which grading stops. Classroom 50 ends the whole job after 15 minutes.
deadline=720

# More options for `./quorumbook grade`, such as ["--time", "120"]. A rubric.yaml beside this file needs none.
# A learner sees why a file has failed, and can submit again. Without verdict=stands, failed work that /submit has not written gets no score.
options=["--answer", "verdict=stands"]
