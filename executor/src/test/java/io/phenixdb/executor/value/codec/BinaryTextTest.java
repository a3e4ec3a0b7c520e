package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BinaryTextTest {
  @Test
  void randomBytesAreReadBackFromBothForms() {
    Random random = new Random(5);
    for (int i = 0; i < 500; i++) {
      byte[] bytes = new byte[random.nextInt(20)];
      random.nextBytes(bytes);
      StringBuilder escaped = new StringBuilder();
      for (byte b : bytes) {
        escaped.append(
            b == '\\' ? "\\\\" : b > ' ' ? Character.toString(b) : "\\%03o".formatted(b & 0xff));
      }
      assertArrayEquals(bytes, BinaryText.parse(escaped.toString()));
      assertArrayEquals(
          bytes, BinaryText.parse("\\x" + HexFormat.ofDelimiter(" ").formatHex(bytes)));
    }
  }
}
