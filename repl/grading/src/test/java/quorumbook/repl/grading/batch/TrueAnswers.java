package quorumbook.repl.grading.batch;

import static quorumbook.repl.grading.batch.ServedClass.find;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.repl.grading.batch.TermLedger.Cell;
import quorumbook.repl.grading.batch.TermLedger.Upload;
import quorumbook.repl.grading.batch.TermLedger.Week;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.imports.Import;

/** A teacher who answers each question with what the {@link TermLedger} knows. */
final class TrueAnswers {
    private final TermLedger ledger;
    /** By the number of the import. A download in which a file was only saved again has the same number. */
    private final Map<Integer, Collection<Upload>> imported = new HashMap<>();

    TrueAnswers(TermLedger ledger) {
        this.ledger = ledger;
    }

    /** Notes which uploads the imports of a run have. */
    void note(ClassScores scores, Function<Path, Collection<Upload>> uploadsOfDownload) {
        scores.gradeClass().addedImports().stream()
                .filter(each -> each.kind() == Import.Kind.DOWNLOAD)
                .forEach(each -> imported.computeIfAbsent(each.number(), any -> new ArrayList<>())
                        .addAll(uploadsOfDownload.apply(Path.of(each.paths().get(0)))));
    }

    /** By the ids of the questions. */
    Map<String, String> to(List<Question> questions, Function<String, String> learnerOfKey) {
        return questions.stream()
                .collect(Collectors.toMap(Question::id, each -> to(each, learnerOfKey), (one, same) -> one));
    }

    private String to(Question question, Function<String, String> learnerOfKey) {
        String[] id = question.id().split("/", -1);
        return switch (id[0]) {
            case "late" -> {
                String learner = learnerOfKey.apply(id[2]);
                yield Integer.toString(ledger.daysLate(learner, firstWithSameFiles(upload(id[3], learner))));
            }
            case "version" ->
                Collections.max(
                                question.choices(),
                                Comparator.comparing(
                                        each -> upload(find("import (\\d+)", each.meaning()), learnerOfKey.apply(id[2]))
                                                .number()))
                        .value();
            case "group" -> {
                String group = MadeUpSite.groupInCanvas(TermLedger.TEAMS.get(learnerOfKey.apply(id[2])));
                yield question.text().contains(group)
                        ? group
                        : question.choices().get(0).value();
            }
            case "maximum" ->
                Integer.toString(ledger.note(new Cell(learnerOfKey.apply(id[2]), id[1]))
                                .orElseThrow()
                                .seen()
                                .max()
                        / 100);
            case "assignment" ->
                Collections.max(imported.get(Integer.valueOf(id[1])), Comparator.comparing(Upload::number))
                        .week()
                        .name();
            case "extension" -> id[1].endsWith("-able") ? id[1].replace("-able", "") : "nobody";
            case "column" ->
                TermLedger.WEEKS.stream()
                        .filter(each -> each.name().equals(id[1]))
                        .map(Week::dueDay)
                        .findFirst()
                        .orElseThrow()
                        .toString();
            case "mark" -> "keep";
            case "upload", "misplaced" -> "ignore";
            default -> throw new AssertionError("This term has no reason to ask: " + question.text());
        };
    }

    private Upload firstWithSameFiles(Upload upload) {
        return imported.values().stream()
                .flatMap(Collection::stream)
                .filter(each -> each.week().equals(upload.week())
                        && each.members().equals(upload.members())
                        && each.files().equals(upload.files()))
                .min(Comparator.comparing(Upload::number))
                .orElseThrow();
    }

    private Upload upload(String importNumber, String learner) {
        return imported.get(Integer.valueOf(importNumber)).stream()
                .filter(each -> each.members().contains(learner))
                .min(Comparator.comparing(Upload::number))
                .orElseThrow();
    }
}
