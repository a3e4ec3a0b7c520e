package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * One action of a {@link Cycle}.
 *
 * @param name the feature that it times, or a description for messages
 * @param action gives the answer that is compared with the peer's
 */
record Step(String name, Role role, Callable<Answer> action) {
  /** The answer of a step whose result describes its system, and is not compared. */
  static final Answer NO_ANSWER = new Answer(List.of());

  /** When a step runs, and whether its time counts. */
  enum Role {
    /** Runs in each round, and is a feature. */
    TIMED,
    /** Runs in each round, to prepare for another step or to undo it. */
    UNTIMED,
    /** Runs only in the first round, for its answer. */
    CHECK
  }

  /** Runs a statement, and returns its rows or the number of rows that it changed. */
  static Answer execute(Statement statement, String sql) throws SQLException {
    if (!statement.execute(sql)) {
      return answer(statement.getLargeUpdateCount());
    }
    try (ResultSet rows = statement.getResultSet()) {
      return Answer.of(rows);
    }
  }

  /** An answer of one number, such as a count or a checksum. */
  static Answer answer(long number) {
    return new Answer(List.of(List.of(Long.toString(number))));
  }
}
