package io.phenixdb.executor.function.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.JsonbParser;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** Compares the readers of bytes with those of decoded text. */
class JsonBytesTest {
  private static final long SEED = 11;
  private static final List<String> STRINGS =
      List.of(
          "", "a", "b", "ab", "aa", "\\u0061", "é", "\\\\", "\\\"]", "},", "\\/", "\\n", "😀",
          "\uffeea");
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
  void membersAndElementsAreThoseOfTheDecodedText() {
    for (int i = 0; i < 5_000; i++) {
      String json = value(3);
      byte[] bytes = ("1 " + json + "9").getBytes(UTF_8);
      JsonBytes document = new JsonBytes(bytes, 1, bytes.length - 1, false);
      JsonItem item = JsonItem.of(json);
      assertEquals(json, document.json(document.root()));
      if (item.isArray()) {
        assertEquals(
            item.elements().stream().map(JsonItem::text).toList(),
            Arrays.stream(document.elements(document.root())).mapToObj(document::json).toList());
      }
      for (String written : STRINGS) {
        String name = new JsonText('"' + written + '"').string(0);
        byte[] utf8 = name.getBytes(UTF_8);
        int found = document.member(document.root(), utf8, 0, utf8.length);
        JsonItem member = item.isObject() ? item.member(name) : null;
        assertEquals(
            member == null ? null : member.text(),
            found == JsonBytes.NONE ? null : document.json(found),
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
