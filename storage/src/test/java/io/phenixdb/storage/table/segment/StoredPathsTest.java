package io.phenixdb.storage.table.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The paths of JSONB columns, read as docs/formats/segment.md says. */
class StoredPathsTest {
  private static final int COLUMN = 9;

  private static BytesColumn documents(List<@Nullable String> texts) {
    ColumnBuilder column = new ColumnBuilder(DataType.JSONB);
    texts.forEach(column::appendStringOrNull);
    return (BytesColumn) column.build();
  }

  private static byte[] write(List<BytesColumn> blocks) throws IOException {
    try (SegmentWriter writer =
        new SegmentWriter(1, new int[] {COLUMN}, new DataType[] {DataType.JSONB}, false, null)) {
      long first = 1;
      for (BytesColumn block : blocks) {
        long[] ids = LongStream.range(first, first + block.size()).toArray();
        writer.addBlock(ids, ids, new ColumnVector[] {block});
        first += block.size();
      }
      return ((StoredImage.InMemory) writer.finish().image()).bytes();
    }
  }

  private static SegmentFooter footer(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    int trailer = file.length - SegmentFooter.TRAILER_BYTES;
    ByteBuffer footer = in.slice(trailer - in.getInt(trailer), in.getInt(trailer));
    return SegmentFooter.read(footer, in.getInt(trailer + 4), in.getInt(4), file.length, "test");
  }

  private static List<String> stored(byte[] file, int block, int position) {
    SegmentFooter footer = footer(file);
    SegmentFooter.BlockPart part = footer.blocks().get(block).parts().get(position);
    ColumnVector column =
        BlockCodec.decode(
            ByteBuffer.wrap(file).slice((int) part.offsetBytes(), part.lengthBytes()),
            footer.columns().get(position).type(),
            footer.blocks().get(block).rows(),
            "test");
    return IntStream.range(0, column.size())
        .mapToObj(row ->
            column.isNull(row)
                ? "-"
                : column instanceof LongColumn longs
                    ? Long.toString(longs.get(row))
                    : ((BytesColumn) column).string(row))
        .toList();
  }

  @Test
  void pathsHaveTheLayoutOfThePage() throws IOException {
    byte[] file =
        write(
            List.of(
                documents(
                    Arrays.asList("{\"a\": 1.5}", "{\"a\": -2}", "{\"a\": null}", "{}", null)),
                documents(List.of("{\"o\": {\"b\": \"x\\n\"}}", "{\"o\": {\"b\": [1]}}"))));
    assertEquals(7, file[4]);
    assertEquals(
        List.of(-1, -2, COLUMN, 0x7fffffff, 0x7ffffffe, 0x7ffffffd, 0x7ffffffc),
        footer(file).columns().stream().map(SegmentFooter.SegmentColumn::id).toList());
    byte[] paths = {COLUMN, 0, 0, 0, 1, 1, 'a', COLUMN, 0, 0, 0, 2, 1, 'o', 1, 'b'};
    int trailer = file.length - SegmentFooter.TRAILER_BYTES;
    assertArrayEquals(paths, Arrays.copyOfRange(file, trailer - paths.length, trailer));
    assertEquals(List.of("15", "-20", "-", "-", "-"), stored(file, 0, 3));
    assertEquals(List.of("1", "0", "-2", "-", "-1"), stored(file, 0, 4));
    assertEquals(List.of("-", "-", "-", "-", "-"), stored(file, 0, 6));
    assertEquals(List.of("-", "-"), stored(file, 1, 4));
    assertEquals(List.of("x\n", "[1]"), stored(file, 1, 5));
    assertEquals(List.of("1", "0"), stored(file, 1, 6));
  }

  @Test
  void aBlockHasNoPathsUnlessAllDocumentsAreCanonicalObjects() throws IOException {
    for (String other :
        List.of(
            "[1]",
            "1",
            "",
            "{",
            "{\"a\":1}",
            "{\"a\": 1 }",
            "{\"a\": 1, \"a\": 2}",
            "{\"a\": }",
            "{\"\\u0061\": 2}",
            "{\"a\": \"x}",
            "{\"a\": 1} ",
            "{\"b\": {\"c\":1}}")) {
      byte[] file = write(List.of(documents(List.of("{\"a\": 1}", other))));
      assertEquals(List.of(), footer(file).paths(), other);
    }
  }

  @Test
  void theNumberOfPathsIsBounded() throws IOException {
    List<BytesColumn> blocks = new ArrayList<>();
    for (String prefix : List.of("a", "b", "c")) {
      blocks.add(
          documents(
              List.of(
                  IntStream.range(1000, 3000)
                      .mapToObj(i -> "\"" + prefix + i + "\": 1")
                      .collect(Collectors.joining(", ", "{", "}")))));
    }
    List<StoredPath> paths = footer(write(blocks)).paths();
    assertEquals(128, paths.size());
    assertTrue(paths.stream().noneMatch(path -> path.names().getFirst().startsWith("c")));
  }
}
