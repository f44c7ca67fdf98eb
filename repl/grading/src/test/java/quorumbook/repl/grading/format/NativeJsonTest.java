package quorumbook.repl.grading.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.ResultJson;
import quorumbook.repl.grading.store.RunInput;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;
import tools.jackson.databind.JsonNode;

class NativeJsonTest {
    private static final String SCHEMA = "quorumbook-result-1.schema.json";

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @EnumSource
    void obeysItsSchema(Case each) throws IOException {
        Written written = Written.by("json", folder, each.scored());

        assertThat(written.files()).hasSameSizeAs(each.results());
        assertThat(written.against(SCHEMA, ".json")).isEmpty();
        assertThat(written.files().values())
                .allSatisfy(text ->
                        assertThat(JsonText.MAPPER.readTree(text).has("points")).isTrue());
    }

    @ParameterizedTest
    @EnumSource
    void theResultInAReceiptObeysTheSameSchema(Case each) throws IOException {
        try (Store store = Store.open(folder)) {
            for (AttemptResult result : each.results()) {
                Path receipt = store.save(RunRecord.withoutEvidence(result), RunInput.NONE);
                String text = Files.readString(receipt.resolve("result.json"));

                assertThat(new Written(Map.of("result.json", text)).against(SCHEMA, ".json"))
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"HUGE", "CONTROL", "CLASS"})
    void comesBackAsItWas(Case each) throws IOException {
        String text = Written.by("json", folder, each.scored()).only(".json");

        assertThat(ResultJson.read(text)).isEqualTo(each.results().get(0));
    }

    @Test
    void saysWhatEachCheckIsWorth() throws IOException {
        JsonNode points = JsonText.MAPPER
                .readTree(Written.by("json", folder, Case.UNKNOWN.scored()).only(".json"))
                .path("points");

        assertThat(points.path("earned").decimalValue()).isEqualByComparingTo("3.33");
        assertThat(points.path("open").decimalValue()).isEqualByComparingTo("6.67");
        assertThat(points.path("checks").path(1).path("open").asBoolean()).isTrue();
    }
}
