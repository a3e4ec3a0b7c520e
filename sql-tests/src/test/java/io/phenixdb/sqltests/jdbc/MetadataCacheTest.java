package io.phenixdb.sqltests.jdbc;

import static io.phenixdb.sqltests.jdbc.BothUrls.connect;
import static io.phenixdb.sqltests.jdbc.BothUrls.query;
import static io.phenixdb.sqltests.jdbc.BothUrls.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An embedded connection repeats a result of DatabaseMetaData only while it is still true. */
class MetadataCacheTest {
  private static final List<String> AT_FIRST = List.of("id int4");

  private final String url = "jdbc:phenix:mem:metadata-" + UUID.randomUUID();
  private Connection connection;
  private Connection other;

  @BeforeEach
  void open() throws SQLException {
    connection = connect(url);
    other = connect(url);
    run(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
    assertEquals(AT_FIRST, columns());
  }

  @AfterEach
  void close() throws SQLException {
    other.close();
    connection.close();
  }

  private List<String> columns() throws SQLException {
    List<String> columns = new ArrayList<>();
    try (ResultSet rows = connection.getMetaData().getColumns(null, null, "t", null)) {
      while (rows.next()) {
        columns.add(rows.getString("COLUMN_NAME") + " " + rows.getString("TYPE_NAME"));
      }
    }
    return columns;
  }

  private List<String> catalogQueries() throws SQLException {
    return query(
        other,
        "SELECT sum(calls) FROM pg_stat_statements WHERE query LIKE '%attnotnull%' AND query NOT LIKE '%calls%'");
  }

  @Test
  void aRepeatedCallRunsNoQuery() throws SQLException {
    List<String> before = catalogQueries();
    assertEquals(AT_FIRST, columns());
    assertEquals(before, catalogQueries());
  }

  @Test
  void itFollowsTheCommitsOfOtherSessions() throws SQLException {
    run(other, "ALTER TABLE t RENAME id TO code");
    assertEquals(List.of("code int4"), columns());
  }

  @Test
  void itFollowsUncommittedChangesAndTheirRollback() throws SQLException {
    run(connection, "BEGIN");
    run(connection, "ALTER TABLE t RENAME id TO code");
    assertEquals(List.of("code int4"), columns());
    run(connection, "ROLLBACK");
    assertEquals(AT_FIRST, columns());
  }

  @Test
  void itFollowsTheSearchPath() throws SQLException {
    run(connection, "CREATE SCHEMA s");
    run(connection, "CREATE TYPE s.mood AS ENUM ('sad')");
    run(connection, "ALTER TABLE t ADD m s.mood");
    assertEquals("m \"s\".\"mood\"", columns().getLast());
    run(connection, "SET search_path = public, s");
    assertEquals("m mood", columns().getLast());
  }

  @Test
  void anotherRoleQueriesTheCatalogItself() throws SQLException {
    run(connection, "CREATE ROLE clerk");
    assertEquals(AT_FIRST, columns());
    List<String> before = catalogQueries();
    run(connection, "SET ROLE clerk");
    var _ = columns();
    assertNotEquals(before, catalogQueries());
  }

  @Test
  void aClosedConnectionAnswersNothing() throws SQLException {
    DatabaseMetaData metadata = connection.getMetaData();
    connection.close();
    assertThrows(SQLException.class, () -> metadata.getColumns(null, null, "t", null));
  }
}
