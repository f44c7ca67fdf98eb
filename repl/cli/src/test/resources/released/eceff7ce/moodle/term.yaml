assignments:
  - {name: week-1, exercises: [tree], due: 2026-09-07 23:59 Europe/Berlin, late: 50%}
