# Adds to results what the learner's earlier submissions have earned, where that still counts. $names are the exercises as
# course.conf.sh names them. $metadata is what Gradescope tells of earlier submissions: each has a score, and only the latest has tests.
def exercise: .name | split(": ")[0];
def total: map(.score // 0) | add // 0 | . * 100 | round / 100;

# A name may be the beginning of an exercise's id, with or without its track.
def is_named: . as $id | any($names | splits("[ ,]+") | select(. != ""); . as $name | any($id, ($id | split("/") | last); startswith($name)));

def seconds: # of a time such as 2027-03-08T23:59:00.000000-07:00
    capture("^(?<local>.{19})[.0-9]*(Z|(?<sign>[+-])(?<hours>..):(?<minutes>..))$")
    | (.local + "Z" | fromdateiso8601) - ((.sign // "+") + "1" | ltrimstr("+") | tonumber) * (((.hours // "0") | tonumber) * 3600 + ((.minutes // "0") | tonumber) * 60);

$metadata[0] as $run
| ([ $run, $run.users[]? | .assignment.due_date | strings | seconds ] | max) as $due
| ($due != null and any($run.created_at | strings | seconds; . > $due)) as $is_late
| [ $run.previous_submissions[]? | select(.autograder_error != true) ] as $previous
| [ $previous | map(select((.results.tests? | type) == "array")) | last | .results.tests[]?
    | select((.name | type) == "string" and (.score | type) == "number" and (exercise | is_named))
    | .score = ([.score, 0] | max) ] as $earlier
| .tests as $now

# An exercise that this run has not reached keeps its tests, with their names and check ids, so that the next run finds them too.
| [ $earlier[] | select(exercise as $id | any($now[]; exercise == $id) | not)
    | {
        score,
        max_score: (.max_score // .score),
        name,
        name_format: "text",
        output: "Not judged this time. The score is that of your last submission.",
        output_format: "text"
    } + (if .extra_data then {extra_data} else {} end) ] as $not_reached

# After the due time, each exercise keeps its best score, as in `quorumbook grade`.
| [ select($is_late) | $earlier | group_by(exercise)[] | (.[0] | exercise) as $id
    | ($now | map(select(exercise == $id))) as $own
    | (([total, ([$own[].max_score // 0] | add)] | min) - ($own | total) | . * 100 | round / 100) as $lost
    | select($own != [] and $lost > 0)
    | {
        score: $lost,
        max_score: 0,
        name: ($id + ": points of an earlier submission"),
        name_format: "text",
        output: "An earlier submission earned more for this exercise. A late submission does not lower your score.",
        output_format: "text"
    } ] as $kept
| .tests += $not_reached + $kept
| .score = ([{score}] + $not_reached + $kept | total)

# If the latest submission has no tests, because its run failed, only the total of the one before is known.
| ($previous | last | .results.score? // .score | tonumber? // 0) as $before
| ([$before, ($run.assignment.total_points | tonumber?)] | min) as $least
| if $is_late and .score < $least
  then .score = $least | .output = "Your earlier score of \($least) stays, because a late submission does not lower it.\n" + .output
  else . end
