package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Foreign tables over another PhenixDB. */
@Tag("long")
class PhenixSourceTest extends SourceContract {
  @Override
  String createSource() {
    return "jdbc:phenix:mem:" + name;
  }

  @Override
  String schema() {
    return "main";
  }

  @Test
  void valuesOfAllTypesArriveAndGoBack() throws SQLException {
    source.run(
        "CREATE TYPE mood AS ENUM ('sad', 'ok')",
        "CREATE TABLE t " + PostgresSourceTest.COLUMNS,
        "INSERT INTO t VALUES " + PostgresSourceTest.ROWS);
    importAll();
    PostgresSourceTest.assertRoundTrip(local);
  }

  @Test
  void vectorsAreSearched() throws SQLException {
    source.run(
        "CREATE TABLE t (id INT PRIMARY KEY, v VECTOR(2))", "INSERT INTO t VALUES (1, '[0.1,1]')");
    importAll();
    local.run("INSERT INTO t VALUES (2, '[1,0.1]')");
    assertEquals(
        "2, [1,0.1]",
        local.rows("SELECT id, CAST(v AS TEXT) FROM t ORDER BY v <-> '[1,0]' LIMIT 1"));
  }
}
