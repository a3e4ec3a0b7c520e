package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.Dialect;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FractionTextTest {
  @Test
  void componentsAreWrittenAsSingleFloatsAre() {
    Random random = new Random(1);
    for (int i = 0; i < 100_000; i++) {
      assertText(Float.intBitsToFloat(random.nextInt()));
      assertText(Math.scalb(random.nextFloat(-1, 1), -random.nextInt(14)));
    }
  }

  @Test
  void shortDecimalsTiesAndTheirNeighboursAreToo() {
    for (int i = 0; i <= 10_000; i++) {
      for (float value : new float[] {i / 10_000f, i / 8_192f}) {
        assertText(value);
        assertText(Math.nextUp(value));
        assertText(-Math.nextDown(value));
      }
    }
  }

  private static void assertText(float value) {
    for (Dialect dialect : Dialect.values()) {
      String text = dialect.isPostgres() ? PostgresNumbers.of(value) : Float.toString(value);
      assertEquals(
          "[" + text + "," + text + "]",
          ValueText.vector(new float[] {value, value}, false, dialect));
    }
  }
}
