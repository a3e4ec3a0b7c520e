package io.phenixdb.sqltests.random;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A text prepared once and asked again over other rows. */
final class PreparedQuestion implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 3;

  private final @Nullable PreparedStatement statement;
  private final @Nullable Answer refusal;

  /** Prepares; a text that is refused has that answer for all rows. */
  PreparedQuestion(Connection connection, String sql, List<Integer> parameters) {
    PreparedStatement prepared = null;
    Answer refused = null;
    try {
      prepared = connection.prepareStatement(sql);
      prepared.setQueryTimeout(TIMEOUT_SECONDS);
      for (int i = 0; i < parameters.size(); i++) {
        prepared.setObject(i + 1, parameters.get(i));
      }
    } catch (SQLException e) {
      refused = Answer.failed(e);
    }
    this.statement = prepared;
    this.refusal = refused;
  }

  Answer answer() {
    PreparedStatement prepared = statement;
    if (refusal != null || prepared == null) {
      return refusal == null ? new Answer(List.of(), "XX000 not prepared") : refusal;
    }
    return Answer.of(prepared::executeQuery);
  }

  @Override
  public void close() {
    if (statement != null) {
      try {
        statement.close();
      } catch (SQLException e) {
        throw new IllegalStateException("a statement could not be closed", e);
      }
    }
  }
}
