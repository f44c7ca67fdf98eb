package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** The learner's memberships in {@code classes.json}. Without a usable file they last until the workbook exits. */
final class MembershipFile {
    private final Optional<Path> file;
    private final Screen screen;
    private List<Membership> known = List.of();
    private boolean failing;

    MembershipFile(Optional<Path> file, Screen screen) {
        this.file = file;
        this.screen = screen;
    }

    /** Empty if nothing is stored. */
    Optional<Path> beside(String name) {
        return file.map(each -> each.resolveSibling(name));
    }

    record Content(List<Membership> classes) {
        Content {
            classes = List.copyOf(classes);
        }
    }

    synchronized List<Membership> all() {
        try {
            // After a failed write the file is older than what is in memory.
            if (!failing) {
                known = stored().orElse(known);
            }
        } catch (IOException e) {
            warn(e);
        }
        return known;
    }

    /** Never replaces a file that it cannot read: that one may hold tokens, or come from a newer release. */
    synchronized void save(Membership membership) {
        known = with(known, membership);
        if (file.isEmpty()) {
            return;
        }
        try {
            // Another workbook may have changed other entries.
            known = with(stored().orElse(known), membership);
            Json.writeFile(file.get(), new Content(known));
            failing = false;
        } catch (IOException e) {
            warn(e);
        }
    }

    private Optional<List<Membership>> stored() throws IOException {
        return file.isPresent() && Files.exists(file.get())
                ? Optional.of(Json.readFile(file.get(), Content.class).classes())
                : Optional.empty();
    }

    private static List<Membership> with(List<Membership> memberships, Membership latest) {
        List<Membership> next = new ArrayList<>(memberships);
        next.removeIf(each -> each.token().equals(latest.token()));
        // Another workbook with the same membership may have handed in meanwhile.
        next.add(latest.withHandedIn(memberships.stream()
                .filter(each -> each.token().equals(latest.token()))
                .findFirst()
                .flatMap(Membership::handedIn)
                .orElse(Set.of())));
        return next;
    }

    private void warn(IOException e) {
        if (!failing) {
            screen.happened(Page.of(Span.warning(Texts.of(
                    "Your place in a class is not saved ({0}). You can take part until you exit. For later"
                            + " starts, free some disk space or delete that file.",
                    e.getMessage()))));
        }
        failing = true;
    }
}
