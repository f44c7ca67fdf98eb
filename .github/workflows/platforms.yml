# A smoke test of a clone and of the package on Linux, macOS and Windows, with servers as processes.
name: Platforms
on: [push, pull_request, workflow_dispatch]

permissions:
  contents: read

jobs:
  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: ['17', '25']
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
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
      - name: From the clone
        run: .ci/smoke .
      - name: Build the package with a runtime
        run: ./mvnw -B -ntp -Dmaven.test.skip -Pdist,jlink package
      - name: From the package
        run: |
          unzip -q target/quorumbook-student-*.zip -d "$RUNNER_TEMP/a folder"
          .ci/smoke "$RUNNER_TEMP/a folder"/quorumbook-*
