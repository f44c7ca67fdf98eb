assignments: [{name: week-1, exercises: [tree], due: 2027-01-04 23:59 Europe/Berlin, late: 10% per day, extensions: {Ben: 2027-01-06 23:59}}]
