package quorumbook.labs.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final Plan PLAIN = Plan.undisturbed(0);

    /** One disturbance, which can be repeated so many times, applies to each of these requests. */
    private static Trace trace(Plan plan, int times, String operations) {
        Map<String, Integer> counts = new HashMap<>();
        List<Visit> visits = new ArrayList<>();
        for (String operation : operations.split(" ")) {
            Point point = new Point("a", operation, counts.merge(operation, 1, Integer::sum));
            visits.add(new Visit(point, List.of(new Injection(point, 0, times))));
        }
        return new Trace(plan, visits);
    }

    @Test
    void everyRequestIsDisturbedOnceInOrder() {
        assertThat(new Planner(List.of(trace(PLAIN, 5, "get get set")), 24, 1).singles())
                .extracting(Plan::id)
                .containsExactly("s1, d1 at a get 1", "s1, d1 at a get 2", "s1, d1 at a set 1");
    }

    @Test
    void theSecondDisturbanceHitsOnlyRequestsThatTheFirstOneCaused() {
        Planner planner = new Planner(List.of(trace(PLAIN, 1, "create get")), 24, 1);
        Trace disturbed = trace(planner.singles().get(0), 1, "create list create get");

        assertThat(planner.followUps(List.of(disturbed)))
                .extracting(Plan::id)
                .containsExactly("s1, d1 at a create 1, d1 at a list 1", "s1, d1 at a create 1, d1 at a create 2");
    }

    @Test
    void repeatsComeLastAndNeverExceedTheNumberThatTheAuthorGave() {
        Planner planner = new Planner(List.of(trace(PLAIN, 5, "create")), 24, 1);
        Trace disturbed = trace(planner.singles().get(0), 5, "create list");

        assertThat(planner.followUps(List.of(disturbed)))
                .extracting(Plan::id)
                .containsExactly(
                        "s1, d1 at a create 1, d1 at a list 1",
                        "s1, d1 at a create 1 x5",
                        "s1, d1 at a create 1, d1 at a list 1 x4");
    }

    @Test
    void aboveTheBudgetTheFirstAndLastOfSimilarRequestsStayAndTheSeedChoosesTheRest() {
        List<Trace> many = List.of(trace(PLAIN, 1, "get ".repeat(100) + "set"));

        assertThat(new Planner(many, 9, 1).singles())
                .hasSize(6)
                .isEqualTo(new Planner(many, 9, 1).singles())
                .isNotEqualTo(new Planner(many, 9, 2).singles())
                .extracting(Plan::id)
                .contains("s1, d1 at a get 1", "s1, d1 at a get 100", "s1, d1 at a set 1");
    }

    @Test
    void aCaseThatNeverReachedItsPointHasNoRecovery() {
        Planner planner = new Planner(List.of(trace(PLAIN, 1, "create")), 24, 1);

        assertThat(planner.followUps(List.of(trace(planner.singles().get(0), 1, "get"))))
                .isEmpty();
    }
}
