assignments:
  - {name: week-1, exercises: [tree], due: 2026-12-07 23:59 Europe/Berlin, late: 10% per day}
  - {name: week-2, exercises: [first-watch], due: 2026-12-14 23:59 Europe/Berlin, late: 10% per day}
