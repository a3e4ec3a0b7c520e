package io.phenixdb.jdbc.spi;

import java.sql.SQLException;

/** A statement that streams the rows of one COPY. Obtain it with {@code Statement.unwrap}. */
public interface CopyingStatement {

  /**
   * Sends the next part. After the last one, the statement has the update count and the warnings.
   * Until then the connection runs nothing else. An error ends the COPY, and so does closing or
   * cancelling the statement; no row is loaded then.
   */
  void copy(CopyPart part) throws SQLException;
}
