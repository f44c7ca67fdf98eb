package quorumbook.repl.grading.batch;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.batch.TermLedger.Upload;

/** Writes uploads as each course site's download has them. All times are in March 2097. */
enum MadeUpSite {
    CANVAS,
    MOODLE,
    BLACKBOARD,
    GRADESCOPE;

    static final String MOODLE_TIME = "EEEE, d MMMM uuuu, h:mm a";

    void write(Path folder, Collection<Upload> uploads, UnaryOperator<String> names, int hoursAhead)
            throws IOException {
        Folders.delete(folder);
        StringBuilder metadata = new StringBuilder();
        for (Upload each : uploads) {
            String name = names.apply(each.learner());
            String file = switch (this) {
                case CANVAS ->
                    "%s%s_%d_%d_work.zip"
                            .formatted(
                                    each.team().isEmpty() ? inCanvas(name) : groupInCanvas(each.team()),
                                    each.isMarkedLate() ? "_LATE" : "",
                                    userId(each.learner()),
                                    each.file());
                case MOODLE -> inMoodle(each, name) + "_assignsubmission_file/work.zip";
                case BLACKBOARD ->
                    "Work_%s_attempt_%s_work.zip"
                            .formatted(each.learner(), time(each, "uuuu-MM-dd-HH-mm-ss", hoursAhead));
                case GRADESCOPE -> "submission_%d/work.zip".formatted(each.number());
            };
            AtomicFiles.write(folder.resolve(file), zip(each));
            if (this == BLACKBOARD && hoursAhead != 0) {
                AtomicFiles.write(
                        folder.resolve(file.replace("_work.zip", ".txt")),
                        "Name: %s (%s)\nAssignment: Work\nDate Submitted: %s GMT+%d:00\n"
                                .formatted(
                                        name,
                                        each.learner(),
                                        time(each, "EEEE, MMMM d, uuuu h:mm:ss a", hoursAhead),
                                        hoursAhead));
            }
            metadata.append("submission_%d:\n  :created_at: %s Z\n  :submitters:\n"
                    .formatted(each.number(), time(each, "uuuu-MM-dd HH:mm:ss")));
            each.members()
                    .forEach(member ->
                            metadata.append("  - :name: %s\n    :email: %s\n".formatted(names.apply(member), member)));
        }
        if (this == GRADESCOPE) {
            AtomicFiles.write(folder.resolve("submission_metadata.yml"), metadata.toString());
        }
    }

    static int userId(String learner) {
        return 1 + TermLedger.LEARNERS.indexOf(learner);
    }

    static String participant(String learner, TermLedger.Week week) {
        return week.dueDay() + "0" + userId(learner);
    }

    static String time(Upload upload, String pattern) {
        return time(upload, pattern, 0);
    }

    /** @param hoursAhead of the zone in which the site shows it */
    static String time(Upload upload, String pattern, int hoursAhead) {
        return LocalDateTime.of(2097, 3, upload.day(), 12, upload.number())
                .plusHours(hoursAhead)
                .format(DateTimeFormatter.ofPattern(pattern, Locale.US));
    }

    private static String inMoodle(Upload upload, String name) {
        return switch (upload.team()) {
            case "" -> name + "_" + participant(upload.learner(), upload.week());
            case "Team A" -> "Team A_1";
            case "Team B" -> "Team B_2";
            default -> upload.team();
        };
    }

    static String groupInCanvas(String team) {
        return team.toLowerCase(Locale.ROOT).replace(' ', '_');
    }

    private static String inCanvas(String name) {
        return name.replace(" ", "");
    }

    private static byte[] zip(Upload upload) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, TermLedger.Text> each : upload.files().entrySet()) {
                zip.putNextEntry(new ZipEntry("submission/zookeeper/" + each.getKey() + ".jsh"));
                zip.write("// %d\n/predict step %d"
                        .formatted(
                                each.getValue().passesOfFive(), each.getValue().number())
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
