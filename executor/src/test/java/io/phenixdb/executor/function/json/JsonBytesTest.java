package io.phenixdb.executor.function.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.JsonbParser;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** Compares the readers of bytes with Jackson, and with the parser of decoded text. */
class JsonBytesTest {
  private static final long SEED = 11;
  private static final ObjectMapper JACKSON = new ObjectMapper();
  private static final List<String> STRINGS =
      List.of(
          "",
          "a",
          "b",
          "ab",
          "aa",
          "\\u0061",
          "é",
          "\\\\",
          "\\\"]",
          "},",
          "\\/",
          "\\n",
          "😀",
          "\uffeea",
          "a longer text, [with] {brackets}",
          "seven..\\\"\\\\",
          "#!]#![#");
  private static final List<String> WORDS =
      List.of("null", "true", "false", "0", "-0", "-0.0", "-0.5", "1.50", "1e2", "12");

  private final Random random = new Random(SEED);

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String value(int depth) {
    int kind = random.nextInt(depth == 0 ? 2 : 5);
    if (kind < 2) {
      return kind == 0 ? pick(WORDS) : '"' + pick(STRINGS) + '"';
    }
    String comma = pick(List.of(", ", ", ", ",", "\n, "));
    StringJoiner items =
        kind == 2 ? new StringJoiner(comma, "[", "]") : new StringJoiner(comma, "{", "}");
    for (int size = random.nextInt(4); size > 0; size--) {
      String colon = pick(List.of("\": ", "\": ", "\" :"));
      items.add((kind == 2 ? "" : '"' + pick(STRINGS) + colon) + value(depth - 1));
    }
    return items.toString();
  }

  @Test
  void membersAndElementsAreThoseThatJacksonFinds() throws IOException {
    for (int i = 0; i < 5_000; i++) {
      String json = value(3);
      byte[] bytes = ("1 " + json + "9").getBytes(UTF_8);
      JsonBytes document = new JsonBytes(bytes, 1, bytes.length - 1, false);
      assertEquals(json, document.json(document.root()));
      JsonNode tree = JACKSON.readTree(json);
      if (tree.isArray()) {
        int[] elements = document.elements(document.root());
        assertEquals(tree.size(), elements.length, json);
        for (int at = 0; at < elements.length; at++) {
          assertEquals(tree.get(at), JACKSON.readTree(document.json(elements[at])), json);
        }
      }
      for (String written : STRINGS) {
        String name = JACKSON.readTree('"' + written + '"').textValue();
        byte[] utf8 = name.getBytes(UTF_8);
        int found = document.member(document.root(), utf8, 0, utf8.length);
        assertEquals(
            tree.get(name),
            found == JsonBytes.NONE ? null : JACKSON.readTree(document.json(found)),
            json);
      }
    }
  }

  @Test
  void aTextThatTheParserAcceptsIsValidAndBecomesCanonical() {
    int recognized = 0;
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder(i % 2 == 0 ? value(2) : CanonicalJson.text(value(3)));
      if (i % 3 == 0) {
        text.deleteCharAt(random.nextInt(text.length()));
      }
      byte[] bytes = text.toString().getBytes(UTF_8);
      if (JsonbParser.attempt(bytes, 0, bytes.length) instanceof byte[] parsed) {
        String json = new String(bytes, UTF_8);
        JsonText.validate(json);
        assertEquals(CanonicalJson.text(json), new String(parsed, UTF_8), json);
        recognized++;
      }
    }
    assertTrue(recognized > 5_000, "recognized " + recognized);
  }
}
