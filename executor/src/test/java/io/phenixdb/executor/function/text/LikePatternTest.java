package io.phenixdb.executor.function.text;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LikePatternTest {
  @Test
  void aLongSearchCanBeCancelled() {
    byte[] text = "a".repeat(10_000).getBytes(StandardCharsets.UTF_8);
    Runnable cancelled =
        () -> {
          throw new IllegalStateException("cancelled");
        };
    for (String piece : List.of("a_".repeat(200), "aa".repeat(200))) {
      LikePattern pattern = LikePattern.compile("%" + piece + "b%", -1);
      assertThrows(
          IllegalStateException.class, () -> pattern.matches(text, 0, text.length, cancelled));
    }
  }
}
