package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Byte strings that follow from the rows of some path columns. Where those have few combinations of
 * values, each is written once, and the result has a dictionary.
 *
 * @param nulls the rows whose result is NULL
 */
@SuppressWarnings("ArrayRecordComponent")
record WrittenValues(List<PathColumn> sources, long @Nullable [] nulls, int size) {
  /** The table of combinations may have this many entries for each row. */
  private static final int CODES_PER_ROW = 2;

  /** The column of what a writer appends for each row that is not NULL. */
  BytesColumn column(DataType type, ObjIntConsumer<ByteWriter> writer) {
    long most = (long) CODES_PER_ROW * size;
    long combinations = 1;
    for (PathColumn source : sources) {
      combinations = Math.min(combinations, most + 1) * source.codeCount();
    }
    return combinations > most ? plain(type, writer) : coded(type, writer, (int) combinations);
  }

  private BytesColumn plain(DataType type, ObjIntConsumer<ByteWriter> writer) {
    ByteWriter out = new ByteWriter(8 * size);
    int[] offsets = new int[size + 1];
    for (int row = 0; row < size; row++) {
      if (!NullBits.isNull(nulls, row)) {
        writer.accept(out, row);
      }
      offsets[row + 1] = out.size();
    }
    return new BytesColumn(type, out.array(), offsets, nulls, size);
  }

  private BytesColumn coded(DataType type, ObjIntConsumer<ByteWriter> writer, int combinations) {
    int[] codes = new int[size];
    sources.forEach(source -> source.addCodes(codes));
    ByteWriter out = new ByteWriter(256);
    int[] entries = new int[combinations]; // Each plus one; 0 for a combination not yet seen.
    int[] offsets = new int[Math.min(size, combinations) + 1];
    int count = 0;
    for (int row = 0; row < size; row++) {
      if (NullBits.isNull(nulls, row)) {
        codes[row] = 0;
        continue;
      }
      if (entries[codes[row]] == 0) {
        writer.accept(out, row);
        entries[codes[row]] = ++count;
        offsets[count] = out.size();
      }
      codes[row] = entries[codes[row]] - 1;
    }
    return count == 0
        ? plain(type, writer)
        : BytesColumn.coded(
            type, new BytesColumn(type, out.array(), offsets, null, count), codes, nulls, size);
  }
}
