package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Not a quick test, because the executor's quick tests put a model on the shared class path. */
@Tag("long")
@Tag("required")
class WithoutEmbeddingModelTest {
  @ParameterizedTest
  @ValueSource(strings = {"SELECT EMBED('a cat')", "SELECT EMBED_LATER('a cat')"})
  void embeddingIsNotSupported(String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement statement = connection.createStatement()) {
      SQLException error =
          assertThrows(SQLException.class, () -> statement.executeQuery(query).next());
      assertEquals("0A000", error.getSQLState());
    }
  }
}
