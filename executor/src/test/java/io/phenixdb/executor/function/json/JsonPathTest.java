package io.phenixdb.executor.function.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonPathTest {
  private static final String DOCUMENT = "{\"a\": [1, \"2024-01-31\", null, {\"a\": 2.5}]}";

  private static List<String> values(String path, String json, Runnable cancellation) {
    JsonPath parsed = PathParser.parse(path);
    List<String> values = new ArrayList<>();
    new PathEvaluation(
            JsonItem.of(json),
            parsed.strict(),
            new PathEvaluation.Environment(JsonItem.of("{}"), null, cancellation))
        .run(parsed.expression(), item -> values.add(item.text()));
    return values;
  }

  @Test
  void anyPathGivesValidJsonOrAnErrorOfTheUser() {
    String[] parts = {
      ".a",
      "[*]",
      "[last]",
      "[0 to 9]",
      ".*",
      ".**",
      "{1}",
      " ? (@",
      ")",
      " > 1",
      " + ",
      "-",
      "1e",
      ".5",
      "$",
      "\"",
      "\\",
      ".size()",
      ".double()",
      ".keyvalue()",
      ".datetime()",
      ".datetime(\"YYYY-MM\")",
      " like_regex \"2\"",
      "[",
      "]"
    };
    Random random = new Random(3);
    int found = 0;
    for (int i = 0; i < 5_000; i++) {
      StringBuilder path = new StringBuilder(random.nextBoolean() ? "$" : "strict $.a");
      for (int length = random.nextInt(5); length > 0; length--) {
        path.append(parts[random.nextInt(parts.length)]);
      }
      List<String> values = List.of();
      try {
        values = values(path.toString(), DOCUMENT, () -> {});
      } catch (DatabaseException e) {
        assertTrue(e.state().code().matches("22...|42601|42704"), path + ": " + e);
      }
      values.forEach(JsonText::validate);
      found += values.size();
    }
    assertTrue(found > 1_000);
  }

  @Test
  void longChainsAreEvaluatedUpToALimit() {
    assertEquals(List.of("200"), values("0" + "+1".repeat(200), "1", () -> {}));
    assertEquals(List.of(), values("$" + ".a".repeat(200), "1", () -> {}));
    DatabaseException error =
        assertThrows(
            DatabaseException.class, () -> values("0" + "+1".repeat(100_000), "1", () -> {}));
    assertEquals(SqlState.STATEMENT_TOO_COMPLEX, error.state());
  }

  @Test
  void stepsAndRegularExpressionsCanBeCancelled() {
    Runnable cancelled =
        () -> {
          throw new IllegalStateException("cancelled");
        };
    String deep = "[".repeat(100) + "]".repeat(100);
    assertThrows(IllegalStateException.class, () -> values("$.**.**.**.**.**.x", deep, cancelled));
    String text = '"' + "a".repeat(200_000) + '"';
    assertThrows(
        IllegalStateException.class, () -> values("$ like_regex \"[ab]*[cd]\"", text, cancelled));
  }
}
