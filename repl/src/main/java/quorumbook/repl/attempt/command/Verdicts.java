package quorumbook.repl.attempt.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.labs.Report;
import quorumbook.labs.Report.Judged;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.page.timeline.ExampleText;

/** How a report looks: each claim with its verdict; what failed with expected, actual and the command that shows it. */
public final class Verdicts {
    private static final int INDENT = 12;
    private static final int MOST_MOMENTS = 4;

    private Verdicts() {}

    public static Page page(Report report) {
        return page(report, judged -> List.of());
    }

    /** @param moments the numbers of the moments of the timeline in which a claim broke */
    static Page page(Report report, Function<Judged, List<Integer>> moments) {
        return Page.writing()
                .page(claims(report, moments))
                .gap()
                .page(closing(report))
                .done();
    }

    /**
     * For the prompt, where it must fit on the screen: the first problem in full, and every other check on one line. Checks that
     * were skipped are only counted.
     */
    public static Page brief(Report report, Function<Judged, List<Integer>> moments) {
        Page.Writing page = Page.writing();
        Optional<Judged> first = report.judged().stream()
                .filter(each ->
                        each.verdict().outcome() == report.outcome() && report.outcome() != Verdict.Outcome.PASS)
                .findFirst();
        int skipped = 0;
        boolean shortened = false;
        ExampleText example = first.map(judged -> example(report, judged)).orElse(new ExampleText(List.of()));
        List<Judged> passed = report.judged().stream()
                .filter(each -> each.verdict() instanceof Verdict.Pass)
                .toList();
        List<Judged> listed = new ArrayList<>(report.judged());
        if (!example.lines().isEmpty() && passed.size() > 1) {
            page.line(Span.good("✓"), Span.plain(" %d checks pass".formatted(passed.size())));
            listed.removeAll(passed);
        }
        for (Judged judged : listed) {
            if (first.equals(Optional.of(judged))) {
                claim(page, judged, Reasons.SAID);
                where(page, moments.apply(judged));
                show(page, example);
            } else if (judged.verdict() instanceof Verdict.Skipped) {
                skipped++;
            } else {
                page.indented(
                        2,
                        mark(judged.verdict()),
                        Span.plain(" " + judged.check().claim()));
                shortened |= !(judged.verdict() instanceof Verdict.Pass);
            }
        }
        if (skipped > 0) {
            page.line(Span.faint("– %d more %s skipped until the earlier ones pass"
                    .formatted(skipped, skipped == 1 ? "check is" : "checks are")));
        }
        if (shortened) {
            page.line(Span.code("/check details"), Span.faint(" shows every reason, without checking again."));
        }
        return page.page(caseCount(report)).gap().page(closing(report)).done();
    }

    /** The claims and the outcome, for who has no prompt at which to go on. */
    public static Page result(Report report) {
        return Page.writing()
                .page(claims(report))
                .gap()
                .page(Page.of(outcome(report)))
                .done();
    }

    /** The claims alone, without a word to the learner. */
    public static Page claims(Report report) {
        return claims(report, judged -> List.of());
    }

    private static Page claims(Report report, Function<Judged, List<Integer>> moments) {
        Page.Writing page = Page.writing();
        List<Judged> judged = report.judged();
        for (int each = 0; each < judged.size(); each++) {
            boolean saidBelow = each + 1 < judged.size()
                    && judged.get(each).verdict().equals(judged.get(each + 1).verdict());
            claim(page, judged.get(each), saidBelow ? Reasons.SAID_BELOW : Reasons.SAID);
            if (!saidBelow) {
                where(page, moments.apply(judged.get(each)));
                show(page, example(report, judged.get(each)));
            }
        }
        return page.page(caseCount(report)).done();
    }

    private static ExampleText example(Report report, Judged judged) {
        return ExampleText.of(
                report.history(),
                judged.verdict() instanceof Verdict.Fail fail ? fail.events() : List.of(),
                ExampleText.SCREEN_ROWS);
    }

    private static void show(Page.Writing page, ExampleText example) {
        for (ExampleText.Line line : example.lines()) {
            page.verbatim(
                    switch (line.kind()) {
                        case DISTURBANCE -> Tone.WARNING;
                        case SCENARIO, GAP -> Tone.FAINT;
                        case REQUEST, PROGRAM -> Tone.PLAIN;
                    },
                    line.text());
        }
    }

    private static Page caseCount(Report report) {
        long cases = Checks.casesPassed(Evidence.of(report.history()).lastTrial());
        return report.outcome() == Verdict.Outcome.PASS && cases > 1
                ? Page.of(Span.faint("Your program passed all %d cases that the check tried.".formatted(cases)))
                : Page.empty();
    }

    /** Whether a verdict's reason is said, or is the same as that of the next. */
    private enum Reasons {
        SAID,
        SAID_BELOW
    }

    private static void claim(Page.Writing page, Judged judged, Reasons reasons) {
        Verdict verdict = judged.verdict();
        page.indented(
                2,
                mark(verdict),
                Span.plain(" " + judged.check().claim() + "  "),
                Span.faint(judged.check().id()));
        if (reasons == Reasons.SAID_BELOW) {
            return;
        }
        if (verdict instanceof Verdict.Fail fail) {
            row(page, "expected", Span.plain(fail.expected()));
            row(page, "actual", Span.bad(fail.actual()));
            row(page, "see", Span.code(fail.see()));
        } else if (verdict instanceof Verdict.Unknown unknown) {
            row(page, "unknown", Span.warning(unknown.why()));
            row(page, "next", Span.plain(unknown.next()));
        } else if (verdict instanceof Verdict.Skipped skipped) {
            row(page, "skipped", Span.faint(skipped.why()));
        }
    }

    private static void where(Page.Writing page, List<Integer> moments) {
        if (!moments.isEmpty()) {
            String others = moments.stream()
                    .skip(1)
                    .limit(MOST_MOMENTS)
                    .map(number -> ", " + number)
                    .collect(Collectors.joining());
            String numbers = others.isEmpty() ? "moment " + moments.get(0) : "moments " + moments.get(0) + others;
            page.indented(
                    INDENT,
                    Span.faint(padded("where")),
                    Span.code("/timeline " + moments.get(0)),
                    Span.faint("  it broke at " + numbers));
        }
    }

    private static String padded(String name) {
        return "  " + name + " ".repeat(INDENT - 2 - name.length());
    }

    private static void row(Page.Writing page, String name, Span words) {
        page.indented(INDENT, Span.faint(padded(name)), words);
    }

    private static Span mark(Verdict verdict) {
        switch (verdict.outcome()) {
            case PASS:
                return Span.good("✓");
            case FAIL:
                return Span.bad("✗");
            case UNKNOWN:
                return Span.warning("?");
            default:
                return Span.faint("–");
        }
    }

    private static Page closing(Report report) {
        switch (report.outcome()) {
            case PASS:
                return Page.of(outcome(report), Span.plain(" Type /next to continue."));
            case FAIL:
                return Page.of(outcome(report), Span.plain(" "), Span.code("/hint"), Span.plain(" helps."));
            default:
                return Page.of(outcome(report));
        }
    }

    private static Span outcome(Report report) {
        switch (report.outcome()) {
            case PASS:
                return Span.good("Solved.");
            case FAIL:
                return Span.plain("Not yet.");
            default:
                return Span.plain(
                        "The check could not reach a result. That is not your fault, and it does not count against you.");
        }
    }

    /** The ids of the checks that failed. */
    public static List<String> failed(Report report) {
        return report.judged().stream()
                .filter(judged -> judged.verdict() instanceof Verdict.Fail)
                .map(judged -> judged.check().id())
                .toList();
    }
}
