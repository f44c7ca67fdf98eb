package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;

/**
 * A trial that has become too lenient still passes its model answer and its recordings. Only its wrong answers show that, and the gate has
 * no time for them. So the gate stops each change to the Java of a program's exercise until its author has run them.
 */
@Tag("slow")
class ChangedTrialsTest {
    private static final Path ACCEPTED = Answers.FOLDER.resolve("src/test/resources/accepted-trials.txt");
    private static final String IMPORTS_AND_COMMENT_LINES = "(?m)^\\s*(import |//|/\\*|\\*).*";

    @Test
    void noTrialOfAProgramHasChangedSinceItWasAccepted() throws IOException {
        List<String> present = new ArrayList<>();
        for (Lab lab : Catalogue.labs()) {
            if (lab.programs() > 0) {
                present.add(lab.id() + " " + digestOfPackage(lab));
            }
        }
        if (Boolean.getBoolean("accept")) {
            Files.write(ACCEPTED, present);
        }

        present.removeAll(Files.readAllLines(ACCEPTED));
        assertThat(present)
                .as(
                        "The Java of these exercises has changed. Run ./quorumbook prove EXERCISE for each, unless only a message has changed. "
                                + "Then run: mvn -q test -Dtest=ChangedTrialsTest -Daccept=true")
                .isEmpty();
    }

    private static String digestOfPackage(Lab lab) throws IOException {
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.list(
                Answers.EXERCISE_SOURCES.resolve(lab.getClass().getPackageName().replace('.', '/')))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                code.append(Files.readString(file)
                        .replaceAll(IMPORTS_AND_COMMENT_LINES, "")
                        .replaceAll("\\s", ""));
            }
        }
        return DigestUtils.sha256Hex(code.toString());
    }
}
