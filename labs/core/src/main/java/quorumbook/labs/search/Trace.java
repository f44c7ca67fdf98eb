package quorumbook.labs.search;

import java.util.List;

/** The points that a case has passed, in order. */
public record Trace(Plan plan, List<Visit> visits) {
    public Trace {
        visits = List.copyOf(visits);
    }

    /** The visits that this case's disturbance caused: those after it, except the final ones that the undisturbed case also has. */
    List<Visit> recovery(Trace undisturbed) {
        Point disturbed = firstPoint();
        List<Visit> now = after(disturbed);
        List<Visit> usual = undisturbed.after(disturbed);
        int common = 0;
        while (common < Math.min(now.size(), usual.size())
                && now.get(now.size() - 1 - common)
                        .point()
                        .isSimilarTo(usual.get(usual.size() - 1 - common).point())) {
            common++;
        }
        return now.subList(0, now.size() - common);
    }

    /** Where the first disturbance was planned. */
    Point firstPoint() {
        return plan.injections().get(0).point();
    }

    /** Whether the first disturbance was the pause of an interleaved call. */
    boolean isInterleaved() {
        return visits.stream()
                .anyMatch(visit -> visit.point().equals(firstPoint()) && visit.kind() != Visit.Kind.PLAIN);
    }

    List<Visit> after(Point point) {
        return visits.stream()
                .dropWhile(visit -> !visit.point().equals(point))
                .skip(1)
                .toList();
    }
}
