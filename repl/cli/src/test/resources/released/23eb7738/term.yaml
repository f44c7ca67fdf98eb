rubric: rubric.yaml
assignments:
  - name: week-1
    exercises: [tree, on-disk, sync]
    due: 2027-03-08 23:59 Europe/Berlin
