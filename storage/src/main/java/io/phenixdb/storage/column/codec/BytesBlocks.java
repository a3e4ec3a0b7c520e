package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Codecs of byte strings: plain, dictionary. Stateless. */
final class BytesBlocks {
  private static final int PLAIN = 0;
  static final int DICTIONARY = 3;

  private BytesBlocks() {}

  static void write(BytesColumn column, ByteWriter out) {
    int size = column.size();
    int start = column.offsets()[0];
    int end = column.offsets()[size];
    ByteWriter lengths = new ByteWriter(256);
    writeLengths(column, lengths);
    DistinctBytes distinct = size > 1 ? DistinctBytes.of(column, size / 2) : null;
    if (distinct != null) {
      ByteWriter dictionary = new ByteWriter(256);
      writeDictionary(distinct, dictionary);
      if (dictionary.size() < lengths.size() + end - start) {
        out.putByte(DICTIONARY);
        out.putBytes(dictionary.array(), 0, dictionary.size());
        return;
      }
    }
    out.putByte(PLAIN);
    out.putBytes(lengths.array(), 0, lengths.size());
    out.putBytes(column.bytes(), start, end - start);
  }

  private static void writeLengths(BytesColumn column, ByteWriter out) {
    long[] lengths = new long[column.size()];
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = column.length(i);
    }
    LongBlocks.write(lengths, lengths.length, out);
  }

  private static void writeDictionary(DistinctBytes distinct, ByteWriter out) {
    BytesColumn values = distinct.values();
    out.putVarLong(values.size());
    writeLengths(values, out);
    out.putBytes(values.bytes(), 0, values.offsets()[values.size()]);
    LongBlocks.write(distinct.codes(), distinct.codes().length, out);
  }

  static BytesColumn read(DataType type, int rows, long @Nullable [] nulls, ByteReader in) {
    int codec = in.getByte();
    switch (codec) {
      case PLAIN -> {
        int[] offsets = offsets(LongBlocks.read(rows, in), in);
        return new BytesColumn(type, in.getBytes(offsets[rows]), offsets, nulls, rows);
      }
      case DICTIONARY -> {
        int entryCount = entryCount(rows, in);
        int[] entryOffsets = offsets(LongBlocks.read(entryCount, in), in);
        BytesColumn dictionary =
            new BytesColumn(
                type, in.getBytes(entryOffsets[entryCount]), entryOffsets, null, entryCount);
        int[] codes = codes(LongBlocks.read(rows, in), entryCount, in);
        return BytesColumn.coded(type, dictionary, codes, nulls, rows);
      }
      default -> throw in.corrupt("an unknown codec of byte strings, " + codec);
    }
  }

  /** The decoded size of each value. */
  static IntUnaryOperator valueSizes(int rows, ByteReader in) {
    boolean coded = in.getByte() == DICTIONARY;
    int entryCount = coded ? entryCount(rows, in) : rows;
    int[] offsets = offsets(LongBlocks.read(entryCount, in), in);
    IntUnaryOperator entries = entry -> Integer.BYTES + offsets[entry + 1] - offsets[entry];
    if (!coded) {
      return entries;
    }
    in.skip(offsets[entryCount]);
    int[] codes = codes(LongBlocks.read(rows, in), entryCount, in);
    return row -> entries.applyAsInt(codes[row]);
  }

  /** Makes byte strings ready for being read one at a time. */
  static EncodedColumn open(int rows, ByteReader in) {
    int codec = in.getByte();
    switch (codec) {
      case PLAIN -> {
        EncodedNumbers lengths = LongBlocks.open(rows, in);
        return new Values(lengths, in.position(), in);
      }
      case DICTIONARY -> {
        int entryCount = entryCount(rows, in);
        EncodedNumbers lengths = LongBlocks.open(entryCount, in);
        Values entries = new Values(lengths, in.position(), in);
        in.skip(lengths.sum(entryCount));
        EncodedNumbers codes = LongBlocks.open(rows, in);
        return (row, out) -> entries.append(code(codes.get(row), entryCount, in), out);
      }
      default -> throw in.corrupt("an unknown codec of byte strings, " + codec);
    }
  }

  /** Byte strings that are stored consecutively from an offset. */
  private record Values(EncodedNumbers lengths, int at, ByteReader in) implements EncodedColumn {
    @Override
    public void append(int row, ColumnBuilder out) {
      int length = end(lengths.get(row), in);
      byte[] value = in.getBytesAt(at + lengths.sum(row), length);
      out.appendBytes(value, 0, length);
    }
  }

  private static int entryCount(int rows, ByteReader in) {
    int count = (int) in.getVarLong();
    if (count < 1 || count > rows) {
      throw in.corrupt("a dictionary of " + count + " entries");
    }
    return count;
  }

  private static int code(long value, int entryCount, ByteReader in) {
    if (value < 0 || value >= entryCount) {
      throw in.corrupt("dictionary code " + value);
    }
    return (int) value;
  }

  private static int[] codes(long[] values, int entryCount, ByteReader in) {
    int[] codes = new int[values.length];
    for (int i = 0; i < codes.length; i++) {
      codes[i] = code(values[i], entryCount, in);
    }
    return codes;
  }

  static int[] offsets(long[] lengths, ByteReader in) {
    int[] offsets = new int[lengths.length + 1];
    long end = 0;
    for (int i = 0; i < lengths.length; i++) {
      if (lengths[i] < 0) {
        throw in.corrupt("a value of " + lengths[i] + " bytes");
      }
      end += lengths[i];
      offsets[i + 1] = end(end, in);
    }
    return offsets;
  }

  /** The end offset of values that are stored in an array. */
  static int end(long end, ByteReader in) {
    if (end < 0 || end > Integer.MAX_VALUE - 8) {
      throw in.corrupt("values of " + end + " bytes");
    }
    return (int) end;
  }
}
