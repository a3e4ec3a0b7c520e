package io.phenixdb.sqltests.udf;

import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Tests that each have a new database in memory. */
abstract class InMemory {
  Client db;

  @BeforeEach
  void open() throws SQLException {
    db = Client.inMemory();
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }
}
