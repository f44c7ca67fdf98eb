package quorumbook.repl.grading.format;

import java.util.List;
import java.util.Optional;

/** The registry of result formats. */
public final class Formats {
    private static final List<Format> ALL = List.of(
            new NativeJson(), new JUnitXml(), new Gradescope(), new Classroom50(), new Exercism(), new GradebookCsv());

    private Formats() {}

    /** The format of that name, such as {@code junit}. */
    public static Optional<Format> named(String name) {
        return ALL.stream().filter(format -> format.name().equals(name)).findFirst();
    }

    /** The names of all formats, for help texts and error messages. */
    public static List<String> names() {
        return ALL.stream().map(Format::name).toList();
    }
}
