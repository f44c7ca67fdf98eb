# The tests and the static checks. .ci/run has the longer live tests, and needs root to install what they use.
name: Verify
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: verify-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
        java: ['17', '25']
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - name: Resolve the runner's own name, which otherwise takes each JVM 35 s
        if: runner.os == 'macOS'
        run: printf '\n127.0.0.1 %s\n::1 %s\n' "$(hostname)" "$(hostname)" | sudo tee -a /etc/hosts
      - run: ./mvnw -B -ntp verify
      - name: Warn of translations to update
        if: matrix.os == 'ubuntu-latest' && matrix.java == '17'
        run: sed -n -E 's#^.*/(lessons/po/[^:]+\.po):#::warning file=\1::\1:#p' answers/target/translations/*-entries.txt

  # They read the same source on every JDK, so one is enough. Each runs even if the one before has failed.
  static-checks:
    runs-on: ubuntu-latest # It has ShellCheck and npm.
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - name: Format
        run: ./mvnw -B -ntp spotless:check
      - name: Scripts, JavaScript and CSS
        if: ${{ !cancelled() }}
        run: .ci/lint
      - name: Error Prone, NullAway and package dependencies
        if: ${{ !cancelled() }}
        run: ./mvnw -B -ntp -Pstrict -Dtest=ArchitectureTest package
