package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.file.FolderLock;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** Stores the learner's class memberships in {@code classes.json}. Without a usable file, they last only until the workbook exits. */
final class MembershipFile {
    private final Optional<Path> file;
    private final Screen screen;
    private List<Membership> cachedMemberships = List.of();
    private boolean hasIoFailure;

    MembershipFile(Optional<Path> file, Screen screen) {
        this.file = file;
        this.screen = screen;
    }

    /** The path of a sibling of {@code classes.json}; empty if memberships are not stored. */
    Optional<Path> sibling(String name) {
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
            if (!hasIoFailure) {
                cachedMemberships = readStored().orElse(cachedMemberships);
            }
        } catch (IOException e) {
            warn(e);
        }
        return cachedMemberships;
    }

    /**
     * Applies the change to the stored entry, which another workbook may have changed. An unreadable file is never replaced, because it may
     * hold tokens or come from a newer release.
     *
     * @return the changed membership, with the stored outbox
     */
    synchronized Membership update(Membership membership, UnaryOperator<Membership> change) {
        Membership changed = change.apply(membership);
        cachedMemberships = withReplaced(cachedMemberships, changed);
        if (file.isEmpty()) {
            return changed;
        }
        try {
            FolderLock.runLocked(
                    Objects.requireNonNull(file.get().toAbsolutePath().getParent()), () -> {
                        List<Membership> stored = readStored().orElse(cachedMemberships);
                        // After a failed write, ignore the stored entry, because it lacks earlier changes of this
                        // workbook.
                        cachedMemberships = withReplaced(
                                stored,
                                find(stored, membership)
                                        .filter(any -> !hasIoFailure)
                                        .map(change)
                                        .orElse(changed));
                        Json.writeFile(file.get(), new Content(cachedMemberships));
                    });
            hasIoFailure = false;
        } catch (IOException e) {
            warn(e);
        }
        Outbox storedOutbox =
                find(cachedMemberships, membership).orElse(changed).unsent();
        return changed.withOutbox(own -> storedOutbox);
    }

    private static Optional<Membership> find(List<Membership> memberships, Membership withSameToken) {
        return memberships.stream()
                .filter(each -> each.token().equals(withSameToken.token()))
                .findFirst();
    }

    private Optional<List<Membership>> readStored() throws IOException {
        if (file.isEmpty() || !Files.exists(file.get())) {
            return Optional.empty();
        }
        return Optional.of(Json.readFile(file.get(), Content.class, MembershipMigration::apply)
                .classes());
    }

    private static List<Membership> withReplaced(List<Membership> memberships, Membership latest) {
        List<Membership> next = new ArrayList<>(memberships);
        next.removeIf(each -> each.token().equals(latest.token()));
        next.add(latest);
        return next;
    }

    private void warn(IOException e) {
        if (!hasIoFailure) {
            screen.showEvent(Page.of(Span.warning(Texts.of(
                    "Your place in a class is not saved ({0}). You can take part until you exit. For later"
                            + " starts, free some disk space or delete that file.",
                    e.getMessage()))));
        }
        hasIoFailure = true;
    }
}
