assignments:
  - name: week-1
    exercises: [tree]
    due: 2025-03-03 23:59 Europe/Berlin
    late: 50%
  - name: week-2
    exercises: [first-watch]
    due: 2025-03-10 23:59 Europe/Berlin
    late: 50%
