package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonOrderTest {
  private static String value(Random random, int depth) {
    List<String> scalars =
        List.of("null", "true", "false", "1", "1.0", "10", "9", "\"a\"", "\"\\u0061\"", "\"b\"");
    int kind = depth == 0 ? 0 : random.nextInt(3);
    if (kind == 0) {
      return scalars.get(random.nextInt(scalars.size()));
    }
    StringJoiner items =
        kind == 1 ? new StringJoiner(" , ", "[ ", "]") : new StringJoiner(",", "{", " }");
    for (int size = random.nextInt(3); size > 0; size--) {
      items.add(
          (kind == 1 ? "" : "\"" + "k".repeat(random.nextInt(2)) + "\" : ")
              + value(random, depth - 1));
    }
    return items.toString();
  }

  @Test
  void theOrderIsTotalAndItsEqualValuesHaveOneKey() {
    Random random = new Random(4);
    List<String> values =
        Stream.generate(() -> value(random, 2)).limit(150).sorted(JsonOrder::compare).toList();
    for (int i = 0; i < values.size(); i++) {
      for (String later : values.subList(i, values.size())) {
        int expected = CanonicalJson.of(values.get(i)).equals(CanonicalJson.of(later)) ? 0 : -1;
        assertEquals(
            expected,
            Integer.signum(JsonOrder.compare(values.get(i), later)),
            values.get(i) + later);
        assertEquals(
            -expected,
            Integer.signum(JsonOrder.compare(later, values.get(i))),
            values.get(i) + later);
      }
    }
  }
}
