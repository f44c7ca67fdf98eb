package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have no modes, or give a new folder another group")
class PrivateFoldersTest {
    private static final String[] FOLDERS = {"grades", "data", "state"};

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheOwnerCanOpenTheGradesDataAndStateFolders(boolean existAlready) throws Exception {
        for (String name : existAlready ? FOLDERS : new String[0]) {
            Files.setPosixFilePermissions(
                    Files.createDirectory(folder.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.writeString(Files.createDirectory(folder.resolve("ana")).resolve("lock.jsh"), "// another exercise\n");

        try (CliProcess grade = new CliProcess(folder, "grade", "ana", "--one", "--exercise", "tree", "--trust")) {
            assertThat(grade.exitCode()).as(grade.output()).isZero();
        }

        for (String name : FOLDERS) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
                    .as(name)
                    .isEqualTo("rwx------");
        }
    }
}
