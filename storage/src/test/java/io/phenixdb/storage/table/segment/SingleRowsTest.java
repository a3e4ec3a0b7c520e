package io.phenixdb.storage.table.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rows that are read of a block without decoding the others. */
class SingleRowsTest {
  private static final int ROWS = 4096;
  private static final int COLUMN = 9;

  private static ColumnVector texts(int distinct) {
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, ROWS);
    for (int row = 0; row < ROWS; row++) {
      texts.appendString("the text of row " + row % distinct);
    }
    return texts.build();
  }

  private static byte[] segment() throws IOException {
    return segment(texts(ROWS));
  }

  private static byte[] segment(ColumnVector texts) throws IOException {
    long[] ids = LongStream.rangeClosed(1, ROWS).toArray();
    try (SegmentWriter writer =
        new SegmentWriter(1, new int[] {COLUMN}, new DataType[] {DataType.VARCHAR}, false, null)) {
      writer.addBlock(ids, new long[ROWS], new ColumnVector[] {texts});
      return ((StoredImage.InMemory) writer.finish().image()).bytes();
    }
  }

  private static Segment open(byte[] bytes) {
    MemoryObjectStore store = new MemoryObjectStore();
    store.put("x", new StoredImage.InMemory(bytes));
    return new Segment(
        new Segment.Address(1, Tier.WARM, "x", bytes.length, 0), store, new BlockCache(1 << 20));
  }

  private static String read(Segment segment, int row) {
    ColumnVector value = segment.values(0, COLUMN, DataType.VARCHAR, new int[] {row}, 1);
    return new String(((BytesColumn) value).get(0), StandardCharsets.UTF_8);
  }

  private static int find(byte[] bytes, String text) {
    return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
  }

  @Test
  void aFewRowsAreReadAloneAndManyDecodeTheBlock() throws IOException {
    Segment segment = open(segment());
    int[] column = {COLUMN};
    int alone = 0;
    for (int row = 0; row < 100; row++) {
      assertEquals("the text of row " + row, read(segment, row));
      alone += segment.isResident(0, column) ? 0 : 1;
    }
    assertTrue(alone > 0);
    assertTrue(segment.isResident(0, column));
  }

  @Test
  void textsThatStayInMemoryAfterWritingHaveTheDictionaryOfTheFile() throws IOException {
    ColumnVector[] texts = {texts(5)};
    Segment segment = open(segment(texts[0]));
    segment.warm(0, LongStream.rangeClosed(1, ROWS).toArray(), new long[ROWS], texts);
    BytesColumn cached = (BytesColumn) segment.residentColumn(0, COLUMN, DataType.VARCHAR);
    assertEquals(5, cached.dictionary().size());
    assertEquals("the text of row 2", cached.string(7));
  }

  @Test
  void aDamagedPageIsToldToThoseWhoNeedIt() throws IOException {
    byte[] bytes = segment();
    bytes[find(bytes, "text of row 3000")] ^= 1;
    Segment segment = open(bytes);
    DatabaseException damaged = assertThrows(DatabaseException.class, () -> read(segment, 3000));
    assertEquals(SqlState.DATA_CORRUPTED, damaged.state());
    assertEquals("the text of row 7", read(segment, 7));
    assertFalse(segment.isResident(0, new int[] {COLUMN}));
    assertThrows(DatabaseException.class, () -> segment.column(0, COLUMN, DataType.VARCHAR));
  }

  @Test
  void aCheckFindsADamagedChecksumOfAPage() throws IOException {
    byte[] bytes = segment();
    int behindTheTexts = find(bytes, "the text of row 4095") + "the text of row 4095".length();
    bytes[behindTheTexts] ^= 1;
    Segment segment = open(bytes);
    assertEquals(ROWS, segment.column(0, COLUMN, DataType.VARCHAR).size());
    DatabaseException damaged = assertThrows(DatabaseException.class, segment::verify);
    assertEquals(SqlState.DATA_CORRUPTED, damaged.state());
  }
}
