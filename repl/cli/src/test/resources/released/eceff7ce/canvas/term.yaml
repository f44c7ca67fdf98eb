rubric: rubric.yaml
assignments:
  - name: week-1
    exercises: [tree]
    due: 2026-12-07 23:59 Europe/Berlin
    late: 10% per day
    extensions:
      Zoe Park: 2026-12-10 12:00
  - {name: week-2, exercises: [java-client], due: 2026-12-14 23:59 Europe/Berlin}
