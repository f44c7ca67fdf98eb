package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.NormalizedText;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Draft;
import quorumbook.repl.workbook.LessonDefinitions;
import quorumbook.repl.workbook.Typed;

/** Edits text in a full-screen editor and runs it. */
final class EditCommand implements Command {
    @Override
    public String name() {
        return "edit";
    }

    @Override
    public String usage() {
        return "/edit [FILE]";
    }

    @Override
    public String about() {
        return "write code in an editor, then run it";
    }

    private String before(Desk desk, Words words) throws InterruptedException {
        if (words.isEmpty()) {
            return draft(desk);
        }
        Path file = words.path();
        try {
            return Files.exists(file) ? SavedText.read(file) : starter(desk);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read %s (%s).".formatted(file, e.getMessage()), e);
        }
    }

    private static String starter(Desk desk) {
        return desk.book().starter(desk.lesson().id()).orElse("");
    }

    /** The text of this lesson's last edit, with its comments and layout, and what was defined since. */
    private static String draft(Desk desk) throws InterruptedException {
        Draft draft = desk.draft();
        List<String> newer = desk.definitions().stream()
                .filter(each -> !draft.definitions().contains(each))
                .toList();
        String text = draft.text() + InputReader.write(newer);
        return text.isBlank() ? starter(desk) : text;
    }

    /** Leaves out what has run, so that the next edit does not run it again. Definitions and Java with errors stay. */
    private static void keepDraft(Desk desk, String edited) throws InterruptedException {
        List<String> definitions = desk.definitions();
        List<String> accepted = desk.typed().all().stream().map(Typed::text).toList();
        String text = "\n" + NormalizedText.of(edited).text().strip() + "\n";
        for (String each : new InputReader(desk.languages()::isUnfinished).split(edited)) {
            String input = each.strip();
            boolean stays = Language.of(input) == Language.JAVA
                    && (!accepted.contains(input)
                            || definitions.stream().anyMatch(one -> LessonDefinitions.isWrittenIn(input, one)));
            if (!stays) {
                text = text.replaceFirst("\n" + Pattern.quote(each.stripTrailing()) + "[ \t]*\n", "\n");
            }
        }
        desk.keep(new Draft(text.substring(1), definitions));
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        String name = words.isEmpty() ? "quorumbook" : words.text();
        Optional<String> text = desk.screen().edit(name, before(desk, words));
        if (text.isEmpty()) {
            return Reply.refused(
                    "Nothing was saved, so nothing was run. If no editor opened, write a file and run it with /open FILE.");
        }
        if (!words.isEmpty()) {
            Files.writeString(words.path(), text.get(), StandardCharsets.UTF_8);
            return Reply.run(text.get());
        }
        Iterator<String> once = List.of(text.get()).iterator();
        return Reply.runAll(() -> {
            if (once.hasNext()) {
                return Optional.of(once.next());
            }
            keepDraft(desk, text.get());
            return Optional.empty();
        });
    }
}
