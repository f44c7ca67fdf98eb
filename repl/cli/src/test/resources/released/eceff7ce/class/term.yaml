assignments:
  - {name: week-1, exercises: [tree], due: 2027-01-09 12:25 UTC, late: 50%}
