#!/bin/sh
# Gradescope runs this once, when it makes the autograder's image. It installs a JDK, jq, what the sandbox needs, and Quorumbook.
set -eu

cd "${AUTOGRADER:-/autograder}/source"
# shellcheck source=course.conf.sh
. ./course.conf.sh

tools='openjdk-17-jdk-headless jq ca-certificates curl python3-seccomp libsocket-wrapper'
[ ! -f quorumbook/pom.xml ] || tools="$tools maven"

export DEBIAN_FRONTEND=noninteractive
apt-get update
# shellcheck disable=SC2086 # several words
apt-get install -y --no-install-recommends $tools

[ -d quorumbook ] || sh get-quorumbook.sh "${package:-}" quorumbook

# An exported zip has each jar once. The servers get their copies here.
if [ -f quorumbook/shared-jars.txt ]; then
    while read -r folder jars; do
        mkdir -p "quorumbook/$folder"
        for jar in $jars; do
            cp "quorumbook/lib/$jar" "quorumbook/$folder/"
        done
    done <quorumbook/shared-jars.txt
fi

# This builds a clone, and fails if Quorumbook cannot start.
QUORUMBOOK_TRAINING=off sh quorumbook/quorumbook --version

# Kafka's servers run as another user, who reads their jars.
chmod -R a+rX,go-w quorumbook
