package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunDirectoryTest {
  private static final String ALPHABET = "\0\1a";

  /** The shortest keys fit in one word, and the longest fit in no slot. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7, 8, 15, 27, 200})
  void aHashedRunFindsEveryRowOfAKeyAndNoOther(int longest) {
    Random random = new Random(longest);
    SortedMap<String, List<Long>> rows = new TreeMap<>();
    for (long rowId = 1; rowId <= 2_000; rowId++) {
      rows.computeIfAbsent(text(random, longest), key -> new ArrayList<>()).add(rowId);
    }
    HeapRun.Writer writer = new HeapRun.Writer(0, 0);
    for (Map.Entry<String, List<Long>> key : rows.entrySet()) {
      key.getValue().forEach(rowId -> writer.add(encoded(key.getKey()).key(), rowId));
    }
    HeapRun run = writer.finish();
    run.hashKeys();

    for (String present : rows.keySet()) {
      for (String key :
          List.of(present, present + "\0", present + "b", text(random, longest + 9))) {
        List<Long> found = new ArrayList<>();
        long unused = run.find(encoded(key), true, rowId -> !found.add(rowId));
        assertEquals(rows.getOrDefault(key, List.of()), found.reversed(), key);
      }
    }
  }

  private static String text(Random random, int longest) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(longest + 1); length > 0; length--) {
      text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }

  private static KeyEncoder encoded(String text) {
    ColumnBuilder column = new ColumnBuilder(DataType.VARCHAR);
    column.appendString(text);
    KeyEncoder encoder = new KeyEncoder();
    encoder.encode(List.of(DataType.VARCHAR), new ColumnVector[] {column.build()}, 0);
    return encoder;
  }
}
