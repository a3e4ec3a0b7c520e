package io.phenixdb.executor.expression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A damaged text is refused with an error of class 22, or is a value whose text reads back. */
class DamagedTextsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final String NOISE = "()[]{}<>,.-+$&;/=\"e019 né";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MONEY | -$1,234.565
          POINT | (1.5,-2e3)
          LINE | [(0,1),(2,5)]
          LINE | {1,0,3}
          LSEG | [(0,1),(2,5)]
          BOX | ((0,5),(2,1))
          PATH | [(0,1),(2,5),3,4]
          POLYGON | ((0,1),(2,5),(3,4))
          CIRCLE | <(0,1),2>
          XML | <?xml version="1.0"?><a b="1">&amp;<c/></a>
          """)
  void isRefusedOrReadsBack(ExtendedKind kind, String valid) {
    DataType type = DataType.of(kind);
    Random random = new Random(SEED);
    int accepted = 0;
    for (int round = 0; round < 500; round++) {
      StringBuilder text = new StringBuilder(valid);
      for (int edits = random.nextInt(3); edits >= 0; edits--) {
        int at = random.nextInt(text.length());
        int noise = random.nextInt(NOISE.length());
        text.replace(at, at + random.nextInt(2), NOISE.substring(noise, noise + random.nextInt(2)));
      }
      Object value;
      try {
        value = CastText.parse(text.toString(), type, ZoneOffset.UTC);
      } catch (DatabaseException refused) {
        assertTrue(refused.code().startsWith("22"), text::toString);
        continue;
      }
      String written = ValueText.standard(type, value, ZoneOffset.UTC);
      assertArrayEquals(
          (byte[]) value, (byte[]) CastText.parse(written, type, ZoneOffset.UTC), written);
      accepted++;
    }
    assertTrue(accepted > 0 && accepted < 500, "accepted " + accepted);
  }
}
