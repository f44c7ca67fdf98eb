# Grades a folder of submissions with Quorumbook, on any push. See quorumbook-ci.md.
name: Grading
on: [push, workflow_dispatch]

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          path: course
          persist-credentials: false
      - uses: actions/checkout@v4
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
        run: sh course/quorumbook-ci.sh course/submissions quorumbook grades
      - name: Keep the results
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: grades
          path: grades
