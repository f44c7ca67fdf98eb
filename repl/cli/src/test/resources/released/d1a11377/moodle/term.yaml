assignments:
  - {name: week-1, exercises: [tree], due: 2026-12-14 23:59 Europe/Berlin, late: 10% per day}
  - {name: week-2, exercises: [java-client], due: 2026-12-21 23:59 Europe/Berlin, late: 10% per day}
