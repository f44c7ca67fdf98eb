package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FishCompletionTest {
    private static final String BEGINS =
            "'not __fish_seen_subcommand_from check grade worker classroom replay export prove new translate site doctor ide lab play bench completion help version'";

    private final String script = FishCompletion.of(Quorumbook.commandLine((choice, course) -> 0));

    @Test
    void offersSubcommandsAndOptionsBeforeASubcommand() {
        assertThat(script)
                .contains(
                        "complete -c quorumbook -n " + BEGINS + " -f\n",
                        "complete -c quorumbook -n " + BEGINS
                                + " -a check -d 'Run a submission on a fresh cluster and judge it'\n",
                        "complete -c quorumbook -n " + BEGINS
                                + " -l runtime -x -a 'auto containers processes' -d 'How servers run'\n");
    }

    @Test
    void offersTheWordsThatAnArgumentMayBe() {
        assertThat(script)
                .contains("'__fish_seen_subcommand_from export' -a 'gradescope classroom50 ci'\n")
                .contains("'__fish_seen_subcommand_from completion' -a 'bash zsh fish'\n")
                .contains("'__fish_seen_subcommand_from grade' -l sandbox -x -a 'container chroot none'")
                .containsPattern("'__fish_seen_subcommand_from check' -a 'zookeeper/tree [^']*kafka/acks[ ']");
    }

    @Test
    void offersFilesWhereFilesAreTaken() {
        assertThat(script)
                .contains("'__fish_seen_subcommand_from lab' -f\n")
                .contains("'__fish_seen_subcommand_from grade' -l rubric -r -F")
                .doesNotContain("'__fish_seen_subcommand_from check' -f\n")
                .doesNotContain("'__fish_seen_subcommand_from grade' -f\n");
    }
}
