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

    void write(Path folder, Collection<Upload> uploads, UnaryOperator<String> names) throws IOException {
        Folders.delete(folder);
        StringBuilder metadata = new StringBuilder();
        for (Upload each : uploads) {
            String name = names.apply(each.learner());
            String file = switch (this) {
                case CANVAS ->
                    "%s%s_%d_%d_work.zip"
                            .formatted(
                                    inCanvas(name),
                                    each.isMarkedLate() ? "_LATE" : "",
                                    userId(each.learner()),
                                    each.number());
                case MOODLE -> inMoodle(each, name) + "_assignsubmission_file/work.zip";
                case BLACKBOARD ->
                    "Work_%s_attempt_%s_work.zip".formatted(each.learner(), time(each, "uuuu-MM-dd-HH-mm-ss"));
                case GRADESCOPE -> "submission_%d/work.zip".formatted(each.number());
            };
            AtomicFiles.write(folder.resolve(file), zip(each));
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

    /** What the pages call a learner who first uploads under that name. */
    String key(String learner, String name) {
        return switch (this) {
            case CANVAS -> inCanvas(name) + "_" + userId(learner);
            case MOODLE -> name.replace(' ', '-');
            case BLACKBOARD, GRADESCOPE -> learner;
        };
    }

    static int userId(String learner) {
        return 1 + TermLedger.LEARNERS.indexOf(learner);
    }

    static String participant(String learner, TermLedger.Week week) {
        return week.dueDay() + "0" + userId(learner);
    }

    static String time(Upload upload, String pattern) {
        return LocalDateTime.of(2097, 3, upload.day(), 12, upload.number())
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
