package quorumbook.lessons.figure;

/** A line of a figure's source cannot be drawn. The parser catches this exception and continues with the next line. */
final class FigureMistake extends Exception {
    private static final long serialVersionUID = 1;

    private final String correction;

    FigureMistake(String what, String correction) {
        super(what);
        this.correction = correction;
    }

    String correction() {
        return correction;
    }

    /** Returns the text, or throws if it is longer than {@code length}. A placeholder counts as five characters. */
    static String requireAtMost(int length, String what, String text) throws FigureMistake {
        int actual = text.replaceAll("\\$\\{\\w+}", "value").length();
        if (actual > length) {
            throw new FigureMistake(
                    "the %s '%s' has %d characters, which is too long for a figure".formatted(what, text, actual),
                    "at most %d characters; the caption can say the rest".formatted(length));
        }
        return text;
    }

    static void requireAtMost(int maxCount, String what, int count) throws FigureMistake {
        if (count > maxCount) {
            throw new FigureMistake(
                    "a figure has no room for %d %s".formatted(count, what),
                    "at most %d; leave some out, or draw two figures".formatted(maxCount));
        }
    }
}
