package quorumbook.repl.workbook.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.file.Places;

class LessonSearchTest {
    private static final CourseContent BOOK =
            CourseContent.in(Places.ofThisUser().home()).withLanguage("zh");
    private static final LessonSearch SEARCH = new LessonSearch(SearchIndex.of(BOOK, BOOK.translator()));

    private static List<String> lessons(String query) {
        return SEARCH.find(query).hits().stream()
                .map(hit -> hit.lesson().name())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ZooKeeper选举, first-start",
        "kafka事务, transactions",
        "Kafka幂等, idempotence",
        "消费组, consumer-groups",
        "重平衡, rebalances",
        "注册中心, discovery",
        "zk配置中心, configuration",
        "位移, offset-commits",
        "会话为什么过期, sessions",
        "ＩＳＲ是什么？, min-in-sync",
        "Kafka消息堆积怎么办, growing-lag",
        "exactly-once, transactions",
        "exactly-once, database-offsets",
        "split-brain, split-brain",
        "Why does my watch fire only once?, one-shot-watches"
    })
    void theLessonIsAmongTheFirstTwo(String query, String lesson) {
        assertThat(lessons(query).stream().limit(2)).contains(lesson);
    }

    @Test
    @Tag("full")
    void everyNameOfASubjectFindsItsLessons() {
        for (Glossary.Subject subject : Glossary.subjects()) {
            assertThat(BOOK.translator().lookUp(subject.source())).isNotEqualTo(subject.source());
            for (String name : subject.names(BOOK.translator())) {
                assertThat(SEARCH.find(name).hits().stream().map(LessonSearch.Hit::lesson))
                        .as(name)
                        .containsAll(subject.lessons());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KeeperErrorCode = ConnectionLoss for /foo             | ConnectionLossException
            keepererrorcode = nodeexists for /zk_test             | NodeExistsException
            correlation id 7 : {orders=LEADER_NOT_AVAILABLE}      | NotLeaderOrFollowerException
            java.io.IOException: Packet len 5000000 is out of range! | jute.maxbuffer
            报错NoNodeException怎么办                              | NoNodeException
            acks是什么                                             | acks
            """)
    void aPastedLineFindsItsEntry(String line, String term) {
        assertThat(SEARCH.find(line).entries())
                .map(entry -> entry.terms().get(0))
                .containsExactly(term);
    }

    @Test
    void everySampleLeadsFirstToItsPlace() {
        assertThat(SearchQueries.samples())
                .isNotEmpty()
                .allSatisfy(sample -> assertThat(first(sample.query())).isEqualTo(sample.first()));
    }

    private static String first(String query) {
        LessonSearch.Results results = SEARCH.find(query);
        if (results.isUnknownError()) {
            return results.hits().isEmpty() ? "unknown" : "unknown, with lessons";
        }
        return Stream.concat(
                        results.entries().stream().map(entry -> entry.terms().get(0)),
                        results.hits().stream().map(hit -> hit.lesson().toString()))
                .findFirst()
                .orElse("nothing");
    }

    @Test
    void kafkasErrorCodeAndMessageFindTheEntryOfTheirException() {
        List<Errors> explained = Stream.of(Errors.values())
                .filter(error -> error != Errors.NONE
                        && !Glossary.search(error.exceptionName()).isEmpty())
                .toList();

        assertThat(explained)
                .contains(Errors.REQUEST_TIMED_OUT, Errors.TOPIC_ALREADY_EXISTS)
                .allSatisfy(error -> {
                    List<Glossary.Entry> entry = Glossary.search(error.exceptionName());
                    assertThat(Glossary.search(error.name())).containsAll(entry);
                    assertThat(Glossary.search(error.message())).containsAll(entry);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"红烧肉", "qqq zzz", "session qqq", "(.*[", "_"})
    void whatNoLessonIsAboutFindsNothing(String query) {
        assertThat(lessons(query)).isEmpty();
    }
}
