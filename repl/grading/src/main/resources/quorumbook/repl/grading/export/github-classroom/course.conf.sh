# What the workflow grades. Read by grade.sh as shell: no spaces around the equals signs.
# shellcheck shell=sh disable=SC2034

# The exercises, separated by commas. `./quorumbook lab` lists all.
exercises="zookeeper/tree,zookeeper/node-kinds"

# The git URL of a course of your own. Empty for the built-in course.
course_repository=""

# Seconds after which we stop; shorter than timeout-minutes in the workflow.
deadline=1500

# More options for `./quorumbook grade`, such as --time SECONDS. A rubric.yaml beside this file needs none.
# A learner sees why a file has failed, and can submit again. Without verdict=stands, failed work that /submit has not written gets no score.
options="--answer verdict=stands"
