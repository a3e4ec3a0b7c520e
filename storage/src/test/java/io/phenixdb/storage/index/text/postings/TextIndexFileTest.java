package io.phenixdb.storage.index.text.postings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The file of an index, number by number as docs/formats/text-index.md says. */
class TextIndexFileTest {
  private static final TextAnalyzer ENGLISH = TextLanguage.ENGLISH.analyzer();

  /** Rows 7, 8 and 10. */
  private static byte[] example() throws IOException {
    TextIndex index = new TextIndex(ENGLISH, GraphMemory.HEAP);
    index.add(7, "A cat, a cat", "catalogue");
    index.add(8, null, null);
    index.add(10, null, "the dog");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StructureWriter writer = new StructureWriter(out::writeBytes);
    TextIndexFile.write(index, writer);
    writer.finish();
    return out.toByteArray();
  }

  private static StructureReader reader(byte[] file) {
    return new StructureReader(
        (offset, length) -> {
          if (offset + length > file.length) {
            throw new DatabaseException(SqlState.DATA_CORRUPTED, "the file is too short");
          }
          return ByteBuffer.wrap(file, (int) offset, length).slice();
        },
        "the file",
        file.length);
  }

  private static byte[] bytes(StructureReader in, int count) {
    byte[] bytes = new byte[count];
    in.readBytes(bytes, count);
    return bytes;
  }

  @Test
  void theFileIsAsThePageSays() throws IOException {
    StructureReader in = reader(example());
    assertEquals(1, in.readInt(), "parts");
    assertEquals(3, in.readInt(), "rows");
    assertEquals(2, in.readInt(), "runs");
    assertEquals(7, in.readLong());
    assertEquals(10, in.readLong());
    assertEquals(0, in.readInt());
    assertEquals(2, in.readInt());
    assertArrayEquals(new byte[] {3, (byte) 255, 1}, bytes(in, 3), "lengths");
    assertEquals(2, in.readLong(), "texts");
    assertEquals(4, in.readLong(), "words of all texts");
    assertEquals(3, in.readInt(), "words");
    byte[] dictionary = bytes(in, in.readInt());
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    expected.write(new byte[] {0, 3});
    expected.write("cat".getBytes(StandardCharsets.UTF_8));
    expected.write(new byte[] {1, 2, 2, 3, 5});
    expected.write("catalogu".substring(3).getBytes(StandardCharsets.UTF_8));
    expected.write(new byte[] {1, 1, 1, 0, 3});
    expected.write("dog".getBytes(StandardCharsets.UTF_8));
    expected.write(new byte[] {1, 1, 1});
    assertArrayEquals(expected.toByteArray(), dictionary);
    assertEquals(0, in.readInt() + in.readLong() + in.readLong(), "the only block");
    // cat: row 0 twice; catalogu: row 0 once; dog: row 2 once.
    assertArrayEquals(new byte[] {2, 2, 3, 7}, bytes(in, (int) in.readLong()));
    // "a cat, a cat" at 1 and 3; the next column begins 100 further on.
    assertArrayEquals(new byte[] {1, 2, 103, 1}, bytes(in, (int) in.readLong()));
  }

  @Test
  void aDamagedFileIsRefusedAndFillsNothing() throws IOException {
    byte[] file = example();
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      byte[] damaged = file.clone();
      damaged[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
      TextIndex index = new TextIndex(ENGLISH, GraphMemory.HEAP);
      DatabaseException refused =
          assertThrows(
              DatabaseException.class,
              () -> TextIndexFile.read(index, reader(damaged), GraphMemory.HEAP, RowFilter.ALL));
      assertEquals(SqlState.DATA_CORRUPTED, refused.state());
      assertEquals(0, index.size());
    }
  }
}
