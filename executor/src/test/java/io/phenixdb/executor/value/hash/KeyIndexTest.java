package io.phenixdb.executor.value.hash;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Numbers of keys against those of a map of Java values. */
@Tag("long")
class KeyIndexTest {
  private static final List<List<DataType>> KEYS =
      List.of(
          List.of(DataType.BIGINT),
          List.of(DataType.DOUBLE),
          List.of(DataType.VARCHAR),
          List.of(DataType.character(9)),
          List.of(DataType.decimal(25, 1)),
          List.of(DataType.VARCHAR, DataType.BIGINT),
          List.of(DataType.BIGINT, DataType.BIGINT),
          List.of(DataType.VARCHAR, DataType.VARCHAR));

  private final Random random = new Random(31);

  /** How far numbers lie apart. */
  private long spread = 1;

  /** Text of up to 30 bytes that often begins or ends alike. */
  private String text(int variety) {
    int number = random.nextInt(variety);
    String filler = "abcdefghijklmnopqrstuvwxyz".substring(0, number % 24);
    return switch (number % 3) {
      case 0 -> filler + number;
      case 1 -> number + filler;
      default -> filler;
    };
  }

  private Object[][] rows(List<DataType> types, int count, int variety) {
    Object[][] rows = Values.random(random, types, count, variety);
    for (Object[] row : rows) {
      if (row[0] instanceof String) {
        String text = text(variety);
        row[0] = types.getFirst().precision() == 9 ? String.format("%-9.9s", text) : text;
      }
      for (int i = 0; i < row.length; i++) {
        row[i] = row[i] instanceof Long number ? (Object) (number * spread) : row[i];
      }
    }
    return rows;
  }

  @Test
  void equalKeysHaveOneNumberInTheOrderInWhichTheyAppear() {
    for (int round = 0; round < 300; round++) {
      List<DataType> types = KEYS.get(round % KEYS.size());
      boolean nullSafe = random.nextBoolean();
      KeyIndex index = KeyIndex.of(types, types.stream().map(type -> nullSafe).toList());
      Map<List<Object>, Integer> numbers = new HashMap<>();
      int variety = 1 + random.nextInt(2000);
      for (int batch = 0; batch < 4; batch++) {
        boolean insert = batch < 3;
        Object[][] rows = rows(types, 1 + random.nextInt(900), variety);
        int[] ids = new int[rows.length];
        index.assign(columns(Values.batch(types, rows)), rows.length, ids, insert);
        for (int row = 0; row < rows.length; row++) {
          List<Object> key = new ArrayList<>(Arrays.asList(rows[row]));
          boolean absent = !nullSafe && key.contains(null);
          if (insert && !absent) {
            numbers.putIfAbsent(key, numbers.size());
          }
          int expected = absent ? KeyIndex.ABSENT : numbers.getOrDefault(key, KeyIndex.ABSENT);
          assertEquals(expected, ids[row], "round " + round + ", key " + key);
        }
        assertEquals(numbers.size(), index.size());
      }
    }
  }

  @Test
  void packedKeysKeepTheirNumbersWhenTheirRangesGrow() {
    for (int round = 0; round < 200; round++) {
      List<DataType> types = Collections.nCopies(2 + random.nextInt(4), DataType.BIGINT);
      KeyIndex index = KeyIndex.ofGroups(types);
      Map<List<Object>, Integer> numbers = new HashMap<>();
      long center = List.of(0L, -77L, Long.MIN_VALUE, Long.MAX_VALUE).get(random.nextInt(4));
      for (int bits = 0; bits < Long.SIZE; bits += random.nextInt(12)) {
        Object[][] rows = new Object[1 + random.nextInt(100)][types.size()];
        for (Object[] row : rows) {
          for (int i = 0; i < row.length; i++) {
            long value = center + ((random.nextInt(5) - 2L) << random.nextInt(bits + 1));
            row[i] = random.nextInt(6) == 0 ? null : value;
          }
        }
        boolean insert = random.nextInt(4) > 0;
        int[] ids = new int[rows.length];
        index.assign(columns(Values.batch(types, rows)), rows.length, ids, insert);
        for (int row = 0; row < rows.length; row++) {
          List<Object> key = Arrays.asList(rows[row]);
          if (insert) {
            numbers.putIfAbsent(key, numbers.size());
          }
          assertEquals(numbers.getOrDefault(key, KeyIndex.ABSENT), ids[row], "round " + round);
        }
      }
    }
  }

  @Test
  void anIndexForCertainKeysFindsThemAndNoOthers() {
    for (int round = 0; round < 600; round++) {
      List<DataType> types = KEYS.get(round % KEYS.size());
      boolean nullSafe = random.nextBoolean();
      spread = List.of(1L, 20L, 300L, 1L << 40).get(random.nextInt(4));
      int variety = 1 + random.nextInt(2000);
      Object[][] rows = rows(types, 1 + random.nextInt(900), variety);
      ColumnVector[] keys = columns(Values.batch(types, rows));
      KeyIndex index = KeyIndex.forKeys(types, types.stream().map(type -> nullSafe).toList(), keys);
      int[] ids = new int[rows.length];
      index.assign(keys, rows.length, ids, true);
      Map<List<Object>, Integer> numbers = new HashMap<>();
      for (int row = 0; row < rows.length; row++) {
        List<Object> key = Arrays.asList(rows[row]);
        boolean absent = !nullSafe && key.contains(null);
        if (!absent) {
          numbers.putIfAbsent(key, numbers.size());
        }
        assertEquals(absent ? KeyIndex.ABSENT : numbers.get(key), ids[row], () -> "key " + key);
      }
      assertEquals(numbers.size(), index.size());
      Object[][] others = rows(types, 900, 2 * variety);
      ids = new int[others.length];
      index.assign(columns(Values.batch(types, others)), others.length, ids, false);
      for (int row = 0; row < others.length; row++) {
        List<Object> key = Arrays.asList(others[row]);
        assertEquals(numbers.getOrDefault(key, KeyIndex.ABSENT), ids[row], () -> "key " + key);
      }
      assertFinds(index, columns(Values.batch(types, others)), ids);
    }
  }

  /** Finding rows agrees with the numbers of their keys. */
  private static void assertFinds(KeyIndex index, ColumnVector[] keys, int[] numbers) {
    int[] found = new int[numbers.length];
    int[] ids = new int[numbers.length];
    int count = index.find(keys, numbers.length, found, ids);
    int[] rows = IntStream.range(0, numbers.length).filter(row -> numbers[row] >= 0).toArray();
    assertArrayEquals(rows, Arrays.copyOf(found, count));
    assertArrayEquals(
        Arrays.stream(rows).map(row -> numbers[row]).toArray(), Arrays.copyOf(ids, count));
  }

  @Test
  void shortTextsDifferByTheirLengthAndFromNull() {
    String[] texts = {null, "", "\0", "\0\0", "\1", "a", "a ", "é", "1234567", "12345678"};
    List<DataType> types = List.of(DataType.VARCHAR, DataType.VARCHAR);
    KeyIndex index = KeyIndex.grouping(types);
    Map<List<Object>, Integer> numbers = new HashMap<>();
    for (int variety = 1; variety <= texts.length; variety++) {
      Object[][] rows = new Object[400][];
      for (int row = 0; row < rows.length; row++) {
        rows[row] = new Object[] {texts[random.nextInt(variety)], texts[random.nextInt(variety)]};
      }
      Batch batch = Values.batch(types, rows);
      int[] ids = new int[rows.length];
      index.assign(new ColumnVector[] {batch.column(0), batch.column(1)}, ids.length, ids, true);
      for (int row = 0; row < rows.length; row++) {
        List<Object> key = Arrays.asList(rows[row]);
        numbers.putIfAbsent(key, numbers.size());
        assertEquals(numbers.get(key), ids[row], key::toString);
      }
    }
  }

  @Test
  void numbersStayWhileKeysDrawTogetherAndApart() {
    for (int round = 0; round < 60; round++) {
      KeyIndex index = KeyIndex.grouping(List.of(DataType.BIGINT));
      Map<Long, Integer> numbers = new HashMap<>();
      long centre = List.of(0L, Long.MAX_VALUE - 900, Long.MIN_VALUE + 900).get(round % 3);
      for (int batch = 0; batch < 12; batch++) {
        int reach = 1 << random.nextInt(4 + batch);
        Object[][] rows = new Object[1 + random.nextInt(1500)][];
        for (int row = 0; row < rows.length; row++) {
          Long key = centre + (round % 2 == 0 ? random.nextInt(-reach, reach) : batch * 999L + row);
          rows[row] = new Object[] {batch % 3 == 1 && row % 50 == 7 ? null : key};
        }
        int[] ids = new int[rows.length];
        index.assign(columns(Values.batch(List.of(DataType.BIGINT), rows)), ids.length, ids, true);
        for (int row = 0; row < rows.length; row++) {
          numbers.putIfAbsent((Long) rows[row][0], numbers.size());
          assertEquals(numbers.get((Long) rows[row][0]), ids[row], "round " + round);
        }
      }
    }
  }

  /** The columns of a batch; those of texts have a dictionary every other time. */
  private ColumnVector[] columns(Batch batch) {
    ColumnVector[] columns = new ColumnVector[batch.width()];
    boolean coded = random.nextBoolean();
    for (int i = 0; i < columns.length; i++) {
      ColumnVector column = batch.column(i);
      columns[i] = coded && column instanceof BytesColumn texts ? coded(texts) : column;
    }
    return columns;
  }

  private static BytesColumn coded(BytesColumn column) {
    Map<String, Integer> rows = new LinkedHashMap<>();
    int[] firstRows = new int[column.size()];
    int[] codes = new int[column.size()];
    for (int row = 0; row < codes.length; row++) {
      int next = rows.size();
      String text = new String(column.get(row), StandardCharsets.ISO_8859_1);
      codes[row] = rows.computeIfAbsent(text, key -> next);
      firstRows[codes[row]] = codes[row] == next ? row : firstRows[codes[row]];
    }
    BytesColumn dictionary = column.gather(firstRows, rows.size()).withNulls(null);
    return BytesColumn.coded(column.type(), dictionary, codes, column.nulls(), column.size());
  }
}
