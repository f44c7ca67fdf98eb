package quorumbook.repl.site;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import quorumbook.repl.workbook.web.RecordedRun;
import quorumbook.repl.workbook.web.StageView;

/** The page of a lesson's recorded run, in one language. */
public record RunPage(Location location, String title, RecordedRun run, List<Caption> captions) {
    /** A caption, which is shown from the run's frame (playback position) with the id {@code from} until the next caption begins. */
    public record Caption(long from, String text) {}

    /**
     * Builds the page. A comment in the script is the caption of the inputs below it, unless the run was recorded with other inputs.
     *
     * @param script translated, and with the run's given values filled in
     */
    static RunPage of(Location location, String title, RecordedRun run, String script) {
        Deque<RecordedRun.Input> inputs = new ArrayDeque<>(run.inputs());
        List<Caption> captions = new ArrayList<>();
        String comment = "";
        for (String line : script.lines()
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList()) {
            if (line.startsWith("//")) {
                comment += " " + line.substring(2).strip();
                continue;
            }
            if (!inputs.isEmpty() && inputs.getFirst().text().startsWith(line)) {
                long frame = inputs.removeFirst().frame();
                if (!comment.isEmpty()) {
                    captions.add(new Caption(captions.isEmpty() ? 0 : frame, comment.strip()));
                }
            }
            comment = "";
        }
        return new RunPage(location, title, run, captions);
    }

    /** The cluster state to show first: the last state before the second caption, because nothing has happened yet at the run's start. */
    public StageView opening() {
        long end = captions.size() > 1 ? captions.get(1).from() : 0;
        return run.stages().stream()
                .filter(stage -> stage.frame() < end)
                .reduce((earlier, later) -> later)
                .orElse(run.stages().get(0));
    }
}
