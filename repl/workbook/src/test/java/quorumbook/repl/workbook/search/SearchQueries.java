package quorumbook.repl.workbook.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.zookeeper.KeeperException;
import quorumbook.repl.course.CourseContent;

/** Queries of every kind, for comparing two searches. Most come from the course itself, so they follow its wording. */
public final class SearchQueries {
    private static final List<String> TYPED = List.of(
            "ZooKeeper选举",
            "kafka事务",
            "Kafka幂等",
            "会话为什么过期",
            "ａｃｋｓ是什么？",
            "锁",
            "红烧肉",
            "分布式ID",
            "exactly-once",
            "one-shot",
            "fire-and-forget",
            "re-balance",
            "Watches",
            "acks=all",
            "nonode",
            "min.insync.replicas",
            "__consumer_offsets",
            "--bootstrap-server",
            "(.*[",
            "_",
            "the",
            "é İ 😀 𠀀",
            "",
            "org.apache.zookeeper.KeeperException$BadVersionException:",
            "Packet len 5000000 is out of range!",
            "Error while fetching metadata with correlation id 7 : {orders=LEADER_NOT_AVAILABLE}");

    /** @param first the first term of the first entry, or else "unknown" or the first lesson's id */
    record Sample(String first, String query) {}

    private SearchQueries() {}

    static List<Sample> samples() {
        try (InputStream in = Objects.requireNonNull(SearchQueries.class.getResourceAsStream("samples.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" <- ", 2))
                    .map(fields -> new Sample(fields[0], fields[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static List<String> of(CourseContent content) {
        SearchIndex index = SearchIndex.of(content, content.translator());
        return Stream.of(
                        TYPED.stream(),
                        samples().stream().map(Sample::query),
                        Stream.of(KeeperException.Code.CONNECTIONLOSS, KeeperException.Code.NODEEXISTS)
                                .map(code ->
                                        KeeperException.create(code, "/foo").getMessage()),
                        every(6, Stream.of(Errors.values()).map(Errors::name)),
                        every(7, Stream.of(Errors.values()).map(error -> String.valueOf(error.exception()))),
                        every(5, index.subjects().stream().flatMap(subject -> subject.names().stream())),
                        every(3, index.lessons().stream().map(SearchIndex.Document::title)),
                        every(
                                3,
                                content.commonQuestions().stream()
                                        .map(each -> content.translator().lookUp(each.english()))),
                        every(
                                2,
                                index.lessons().stream()
                                        .map(lesson -> lesson.passages().get(1).text())
                                        .map(text -> text.substring(0, Math.min(text.length(), 24)))))
                .flatMap(each -> each)
                .toList();
    }

    private static Stream<String> every(int step, Stream<String> queries) {
        List<String> all = queries.toList();
        return IntStream.range(0, all.size()).filter(index -> index % step == 0).mapToObj(all::get);
    }
}
