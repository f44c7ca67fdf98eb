# What the autograder does. Read by run_autograder as shell: no spaces around the equals signs.
# shellcheck shell=sh disable=SC2034

# The exercises, in the order in which they are graded, with commas or spaces between them. `./quorumbook lab` lists all.
# An exported zip has only the servers that its exercises need, so export it again after a change.
exercises="zookeeper/tree,zookeeper/node-kinds"

# The public URL of a Quorumbook package (.tar.gz). It is used if there is no folder quorumbook/ beside this file.
package=""

# Seconds after which the run stops, and reports what it has judged. Gradescope's own timeout (10 minutes unless you choose another)
# must be a minute longer, because after that timeout the learner gets 0 and sees no result at all.
deadline=540

# More options for `./quorumbook grade`. Gradescope's container cannot start containers: see "The sandbox" in README.md.
# A learner sees why a file has failed, and can submit again. Without verdict=stands, failed work that /submit has not written gets no score.
options="--sandbox chroot --runtime processes --answer verdict=stands"
