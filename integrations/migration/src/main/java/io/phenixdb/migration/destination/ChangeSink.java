package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.Change;
import java.sql.SQLException;

/** Takes the changes of a source, in the transaction of a session of the target. */
public interface ChangeSink {
  /** Says that the next transaction of the source begins. */
  default void begin() {}

  void apply(Change change) throws SQLException;

  /** Sends what is buffered. The caller commits afterwards. */
  void flush() throws SQLException;
}
