# GitHub Classroom: grades each push with Quorumbook. See .github/quorumbook/README.md.
name: Autograding
on: [push, repository_dispatch]

permissions:
  checks: write
  actions: read
  contents: read

jobs:
  grade:
    runs-on: ubuntu-latest
    if: github.actor != 'github-classroom[bot]'
    timeout-minutes: 30
    steps:
      - name: What was handed in
        uses: actions/checkout@v4
        with:
          path: submission
          persist-credentials: false
      - name: Quorumbook
        uses: actions/checkout@v4
        with:
          repository: ${{ vars.QUORUMBOOK_REPOSITORY }}
          path: quorumbook
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - name: Grade
        id: quorumbook # no hyphen: the reporter reads QUORUMBOOK_RESULTS
        run: sh submission/.github/quorumbook/grade.sh submission quorumbook
      - name: Report
        if: always()
        uses: classroom-resources/autograding-grading-reporter@v1
        env:
          QUORUMBOOK_RESULTS: ${{ steps.quorumbook.outputs.result }}
        with:
          runners: quorumbook
