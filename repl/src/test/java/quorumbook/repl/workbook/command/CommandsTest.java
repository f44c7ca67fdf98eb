package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandsTest {
    /** The commands before /ask, /join, /leave and /web. Do not add to this list. */
    private static final List<String> EARLIER =
            List.of(("lessons next back goto predict check hint answer skip reset retry"
                            + " play cluster timeline await start stop kill restart pause resume isolate rejoin wipe logs progress"
                            + " vars list edit open watch save submit history java help exit")
                    .split(" "));

    @Test
    void everyPrefixOfAnEarlierCommandMeansWhatItMeant() {
        for (String name : EARLIER) {
            for (int length = 1; length <= name.length(); length++) {
                String prefix = name.substring(0, length);
                boolean wasUnique = prefix.equals(name)
                        || EARLIER.stream()
                                        .filter(each -> each.startsWith(prefix))
                                        .count()
                                == 1;

                assertThat(Commands.find(prefix).map(Command::name).orElse("ambiguous"))
                        .as("/" + prefix)
                        .isEqualTo(wasUnique ? name : "ambiguous");
            }
        }
    }

    @Test
    void aLaterCommandHasThePrefixesThatWereFree() {
        assertThat(List.of("as", "jo", "lea"))
                .map(prefix -> Commands.find(prefix).orElseThrow().name())
                .containsExactly("ask", "join", "leave");
    }
}
