# All parts of .ci/full, side by side. Each job takes every 20th part, because it first needs some minutes to build and install.
name: Full
on:
  workflow_dispatch:
  schedule:
    - cron: '43 2 * * 0'

permissions:
  contents: read

jobs:
  parts:
    strategy:
      fail-fast: false
      matrix:
        share: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20]
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: | # The last one is the default.
            25
            17
          cache: maven
      - name: Pull the images, so that RyukStarterIT has Ryuk's
        run: ./quorumbook doctor --pull
      - name: Run this job's parts
        env:
          SHARE: ${{ matrix.share }}
          SHARES: ${{ strategy.job-total }}
        run: JDK25_HOME=$JAVA_HOME_25_X64 .ci/full "^($(.ci/full --list | sort | sed -n "$SHARE~${SHARES}p" | paste -s -d '|'))\$"
      - name: Print the logs of the failed parts
        if: failure()
        run: grep -r -l --include '*.result' '^failed' .ci/results | sed 's/result$/log/' | xargs -r tail -v -n 300
