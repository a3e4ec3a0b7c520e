package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.measure.Operation;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A code path that is checked for performance regressions.
 *
 * @param name as the file of figures has it
 * @param reset brings back what the round begins with; its time is not taken
 * @param round the same work each time, a few milliseconds, short enough to fall between two
 *     disturbances; it fails when an answer is wrong
 */
record HotPath(String name, Operation reset, Operation round) {
  /** A path whose round leaves nothing behind. */
  HotPath(String name, Operation round) {
    this(name, () -> {}, round);
  }

  /** Fails unless a query's one row begins with this number. */
  static void expect(PreparedStatement query, long expected) throws SQLException {
    try (ResultSet rows = query.executeQuery()) {
      if (!rows.next()) {
        throw new IllegalStateException("no row instead of " + expected);
      }
      expect(rows.getLong(1), expected);
    }
  }

  static void expect(long answer, long expected) {
    if (answer != expected) {
      throw new IllegalStateException("the answer is " + answer + " instead of " + expected);
    }
  }
}
