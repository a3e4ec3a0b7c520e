package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.learned.EdgeCounts;
import io.phenixdb.storage.table.search.CountKey;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of a learned table as a dump has them. A piece is the version 1 in one byte, followed by
 * rows. A row has these fields, in big-endian order. Stateless.
 *
 * <ol>
 *   <li>The source and the destination of its key, each after its length in 4 bytes.
 *   <li>The counts with the half-lives of a day, a month and a year, as doubles.
 *   <li>The number of uses, the last use and {@link EdgeUse#unlikelySinceMillis}, as longs.
 * </ol>
 */
final class CountsFormat {
  private static final byte VERSION = 1;
  private static final int ROWS_PER_PIECE = 1000;
  private static final int FIXED_BYTES = 2 * Integer.BYTES + 6 * Long.BYTES;

  private CountsFormat() {}

  /**
   * The pieces of all rows, in the order of their bytes, so that equal databases give equal dumps.
   */
  static List<byte[]> write(EdgeCounts counts) {
    List<byte[]> rows = new ArrayList<>();
    counts.forEach((key, use) -> {
      ByteBuffer row =
          ByteBuffer.allocate(FIXED_BYTES + key.source().length + key.destination().length);
      row.putInt(key.source().length).put(key.source());
      row.putInt(key.destination().length).put(key.destination());
      Arrays.stream(use.counts()).forEach(row::putDouble);
      rows.add(
          row.putLong(use.times())
              .putLong(use.lastMillis())
              .putLong(use.unlikelySinceMillis())
              .array());
    });
    rows.sort(Arrays::compareUnsigned);
    List<byte[]> pieces = new ArrayList<>();
    for (int from = 0; from < rows.size(); from += ROWS_PER_PIECE) {
      List<byte[]> some = rows.subList(from, Math.min(rows.size(), from + ROWS_PER_PIECE));
      ByteBuffer piece =
          ByteBuffer.allocate(1 + some.stream().mapToInt(row -> row.length).sum()).put(VERSION);
      some.forEach(piece::put);
      pieces.add(piece.array());
    }
    return pieces;
  }

  /** The rows of a piece; 22023 if it is none. */
  static Map<CountKey, EdgeUse> read(byte[] piece) {
    ByteBuffer in = ByteBuffer.wrap(piece);
    Map<CountKey, EdgeUse> rows = new LinkedHashMap<>();
    try {
      require(in.get() == VERSION);
      while (in.hasRemaining()) {
        CountKey key = new CountKey(bytes(in), bytes(in));
        double[] counts = {in.getDouble(), in.getDouble(), in.getDouble()};
        EdgeUse use = new EdgeUse(counts, in.getLong(), in.getLong(), in.getLong());
        require(Arrays.stream(counts).allMatch(Double::isFinite) && use.times() >= 0);
        require(use.unlikelySinceMillis() >= EdgeUse.NO_SHORTCUT && use.lastMillis() >= 0);
        rows.put(key, use);
      }
    } catch (BufferUnderflowException e) {
      require(false);
    }
    return rows;
  }

  private static byte[] bytes(ByteBuffer in) {
    int length = in.getInt();
    require(length >= 0 && length <= in.remaining());
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static void require(boolean valid) {
    if (!valid) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the counts are damaged; pass them as a dump has written them");
    }
  }
}
