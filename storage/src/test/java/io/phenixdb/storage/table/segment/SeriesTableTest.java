package io.phenixdb.storage.table.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.MemoryObjectStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Texts that a segment stores once for each series. The first column names the series. */
class SeriesTableTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final int[] IDS = {4, 5, 6};
  private static final DataType[] TYPES = {DataType.VARCHAR, DataType.VARCHAR, DataType.VARCHAR};

  private final Random random = new Random(SEED);

  @Test
  void allValuesAreReadWhetherOrNotTheyFollowTheSeries() throws IOException {
    for (int round = 0; round < 100; round++) {
      int seriesCount = 1 + random.nextInt(random.nextBoolean() ? 10 : 500);
      List<ColumnVector[]> blocks = new ArrayList<>();
      for (int left = 1 + random.nextInt(5); left > 0; left--) {
        int[] series = random.ints(1 + random.nextInt(300), 0, seriesCount).toArray();
        blocks.add(
            new ColumnVector[] {
              disturbed(series.length, row -> "device " + series[row]),
              disturbed(series.length, row -> series[row] % 5 == 0 ? null : "r" + series[row] % 3),
              disturbed(series.length, row -> "é".repeat(series[row] % 140))
            });
      }
      assertHas(blocks, open(write(blocks, round % 2 == 0)), "seed " + SEED + " round " + round);
    }
  }

  /** A column in which, now and then, one row has an unexpected value. */
  private ColumnVector disturbed(int rows, IntFunction<String> value) {
    int odd = random.nextInt(6) == 0 ? random.nextInt(rows) : -1;
    String other = new String[] {null, "", "other"}[random.nextInt(3)];
    BytesColumn column = column(rows, row -> row == odd ? other : value.apply(row));
    return random.nextBoolean() ? column : column.withDictionary();
  }

  private static BytesColumn column(int rows, IntFunction<String> value) {
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, rows);
    IntStream.range(0, rows).mapToObj(value).forEach(texts::appendStringOrNull);
    return (BytesColumn) texts.build();
  }

  /** Blocks of series that report in turns. The last column differs in each row. */
  private static List<ColumnVector[]> regular(int blockCount, int seriesCount) {
    return IntStream.range(0, blockCount)
        .map(block -> block * 4096)
        .mapToObj(first ->
            new ColumnVector[] {
              column(4096, row -> "device " + (first + row) % seriesCount),
              column(4096, row -> "region " + (first + row) % seriesCount % 7),
              column(4096, row -> "m" + (first + row))
            })
        .toList();
  }

  @Test
  void onlyColumnsThatFollowTheSeriesAreLabels() throws IOException {
    Segment segment = open(write(regular(4, 1000), false));
    assertEquals("series", segment.codec(3, IDS[0]));
    assertEquals("series", segment.codec(3, IDS[1]));
    assertEquals("plain", segment.codec(0, IDS[2]));
    assertTrue(segment.hasOnly(IDS));
  }

  @Test
  void blocksWithTooManySeriesHaveTheirOwnValues() throws IOException {
    List<ColumnVector[]> blocks = regular(10, 36_000);
    Segment segment = open(write(blocks, false));
    assertEquals("series", segment.codec(7, IDS[0]));
    assertNotEquals("series", segment.codec(8, IDS[0]));
    assertHas(blocks, segment, "many series");
  }

  @Test
  void aDamagedLabelIsReported() throws IOException {
    byte[] bytes = write(regular(2, 1000), false);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("device 500")] ^= 1;
    Segment segment = open(bytes);
    assertEquals(4096, segment.column(1, IDS[1], DataType.VARCHAR).size());
    for (Runnable read :
        List.<Runnable>of(segment::verify, () -> segment.column(1, IDS[0], DataType.VARCHAR))) {
      assertEquals(
          SqlState.DATA_CORRUPTED, assertThrows(DatabaseException.class, read::run).state());
    }
  }

  private static byte[] write(List<ColumnVector[]> blocks, boolean heavy) throws IOException {
    try (SegmentWriter writer = new SegmentWriter(1, IDS, TYPES, heavy, null, IDS[0])) {
      long next = 1;
      for (ColumnVector[] block : blocks) {
        long[] rowIds = LongStream.range(next, next + block[0].size()).toArray();
        writer.addBlock(rowIds, new long[rowIds.length], block);
        next += rowIds.length;
      }
      return ((StoredImage.InMemory) writer.finish().image()).bytes();
    }
  }

  private static Segment open(byte[] bytes) {
    MemoryObjectStore store = new MemoryObjectStore();
    store.put("x", new StoredImage.InMemory(bytes));
    return new Segment(
        new Segment.Address(1, Tier.WARM, "x", bytes.length, 0), store, new BlockCache(1 << 20));
  }

  private void assertHas(List<ColumnVector[]> blocks, Segment segment, String message) {
    for (int block = 0; block < blocks.size(); block++) {
      for (int i = 0; i < IDS.length; i++) {
        ColumnVector written = blocks.get(block)[i];
        int[] rows = random.ints(2, 0, written.size()).toArray();
        ColumnVector some = segment.values(block, IDS[i], TYPES[i], rows, rows.length);
        assertEquals(texts(written.gather(rows, rows.length)), texts(some), message);
        assertEquals(texts(written), texts(segment.column(block, IDS[i], TYPES[i])), message);
      }
    }
    assertTrue(segment.verify() > 0);
  }

  private static List<String> texts(ColumnVector column) {
    return IntStream.range(0, column.size())
        .mapToObj(row -> column.isNull(row) ? null : ((BytesColumn) column).string(row))
        .toList();
  }
}
