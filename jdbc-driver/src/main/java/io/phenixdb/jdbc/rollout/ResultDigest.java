package io.phenixdb.jdbc.rollout;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of a result, whose size does not depend on the number of rows. Sums of hashes compare
 * multisets, and a chained hash compares the order.
 */
final class ResultDigest {
  private final String[] labels;
  private final int[] types;
  private final long[] columnSums;
  private long rowCount;
  private long rowSum;
  private long rowChain;
  private long fetchNanos;

  ResultDigest(ResultSetMetaData columns) throws SQLException {
    int count = columns.getColumnCount();
    labels = new String[count];
    types = new int[count];
    columnSums = new long[count];
    for (int i = 0; i < count; i++) {
      labels[i] = String.valueOf(columns.getColumnLabel(i + 1)).toLowerCase(Locale.ROOT);
      types[i] = columns.getColumnType(i + 1);
    }
  }

  /** Reads and closes a result. */
  static ResultDigest of(ResultSet result) throws SQLException {
    try (ResultSet rows = result) {
      ResultDigest digest = new ResultDigest(rows.getMetaData());
      while (digest.fetch(rows)) {
        digest.addRow(rows);
      }
      return digest;
    }
  }

  /** Moves to the next row, and adds the time to {@link #fetchNanos}. */
  boolean fetch(ResultSet rows) throws SQLException {
    long start = System.nanoTime();
    boolean found = rows.next();
    fetchNanos += System.nanoTime() - start;
    return found;
  }

  long fetchNanos() {
    return fetchNanos;
  }

  void addRow(ResultSet rows) throws SQLException {
    long row = 0;
    for (int i = 0; i < types.length; i++) {
      long value = hash(CanonicalText.of(rows.getObject(i + 1), types[i]));
      columnSums[i] += value;
      row = mix(row + value);
    }
    rowCount++;
    rowSum += row;
    rowChain = mix(rowChain + row);
  }

  /** Describes how the new database's result differs from this one, or returns null. */
  @Nullable String difference(ResultDigest other, boolean ordered) {
    if (labels.length != other.labels.length) {
      return "columns: old " + labels.length + ", new " + other.labels.length;
    } else if (rowCount != other.rowCount) {
      return "rows: old " + rowCount + ", new " + other.rowCount;
    }
    int column = Arrays.mismatch(columnSums, other.columnSums);
    if (column >= 0) {
      return "the values of column " + (column + 1) + " (" + labels[column] + ") differ";
    } else if (rowSum != other.rowSum) {
      return "the same values are in different rows";
    }
    return ordered && rowChain != other.rowChain ? "the same rows are in a different order" : null;
  }

  /**
   * Finds a column that both results have and whose values differ. Drivers disagree about which
   * columns are generated keys, and about the name of a single one.
   */
  @Nullable String differingNamedColumn(ResultDigest other) {
    boolean single = labels.length == 1 && other.labels.length == 1;
    for (int i = 0; i < labels.length && rowCount == other.rowCount; i++) {
      boolean aligned = single || (i < other.labels.length && labels[i].equals(other.labels[i]));
      int match = aligned ? i : Arrays.asList(other.labels).indexOf(labels[i]);
      if (match >= 0 && columnSums[i] != other.columnSums[match]) {
        return labels[i];
      }
    }
    return null;
  }

  private static long hash(@Nullable String text) {
    if (text == null) {
      return 1;
    }
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    return mix(hash);
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = value + 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
