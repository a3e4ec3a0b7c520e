package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CHAR keys with parameters and concurrent transactions, with and without shards. */
class CharKeysTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyIsFoundByThePaddedValueThatAClientHasRead(boolean sharded) throws SQLException {
    try (Connection connection = filled("char-parameters-" + sharded, sharded)) {
      String count = "SELECT count(*) FROM country WHERE code = ";
      assertEquals(1, count(connection, count + "?", "de  "));
      assertEquals(1, count(connection, count + "CAST(? AS VARCHAR)", "de  "));
      assertEquals(0, count(connection, count + "CAST(? AS TEXT)", "de  "));
      assertEquals(2, count(connection, count + "ANY (?)", new String[] {"de  ", "fr", "x"}));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChildThatIsCommittedAfterTheSnapshotKeepsItsParent(boolean sharded) throws SQLException {
    String name = "char-children-" + sharded;
    try (Connection inserting = filled(name, sharded);
        Connection deleting = DriverManager.getConnection("jdbc:phenix:mem:" + name)) {
      deleting.setAutoCommit(false);
      deleting.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      run(deleting, "DELETE FROM country WHERE code = 'fr'");
      run(inserting, "INSERT INTO city VALUES ('it ')");
      deleting.commit();

      assertEquals(0, count(deleting, "SELECT count(*) FROM city WHERE code LIKE ?", "de%"));
      run(inserting, "INSERT INTO city VALUES ('de     ')");
      SQLException refused =
          assertThrows(
              SQLException.class,
              () -> {
                run(deleting, "DELETE FROM country WHERE code = 'de'");
                deleting.commit();
              });
      assertEquals("23503", refused.getSQLState());
      deleting.rollback();
    }
  }

  private static Connection filled(String name, boolean sharded) throws SQLException {
    Connection connection = DriverManager.getConnection("jdbc:phenix:mem:" + name);
    if (sharded) {
      run(connection, "ALTER DATABASE ADD SHARDS 4");
    }
    String placement = sharded ? " DISTRIBUTED BY (code)" : "";
    run(connection, "CREATE TABLE country (code CHAR(4) PRIMARY KEY)" + placement);
    run(connection, "CREATE TABLE city (code TEXT REFERENCES country)" + placement);
    run(connection, "INSERT INTO country VALUES ('de'), ('fr'), ('it')");
    return connection;
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static long count(Connection connection, String query, Object parameter)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setObject(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        assertTrue(rows.next(), query);
        return rows.getLong(1);
      }
    }
  }
}
