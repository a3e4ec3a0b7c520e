package io.phenixdb.sqltests.rollout;

import static io.phenixdb.sqltests.rollout.TwoDatabases.awaitShadows;
import static io.phenixdb.sqltests.rollout.TwoDatabases.column;
import static io.phenixdb.sqltests.rollout.TwoDatabases.counter;
import static io.phenixdb.sqltests.rollout.TwoDatabases.rollout;
import static io.phenixdb.sqltests.rollout.TwoDatabases.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresRolloutTest {
  @Test
  void anApplicationOfPostgresRunsOnBoth() throws Exception {
    assumeTrue(TestPostgres.isInstalled());
    try (TestPostgres server = TestPostgres.start();
        TwoDatabases databases = new TwoDatabases(server.createDatabase("rollout"));
        Connection connection = databases.connect("writes=both;shadowPercent=100")) {
      writesAndSequencesStayInStep(databases, connection);
      shadowsSeeTheSessionAndEqualValues(connection);
      anAbortedTransactionCommitsNowhere(databases, connection);
      assertEquals(List.of(), rollout(connection).getDifferences());
      readsFollowATenantThatChangesUnseen(server.createDatabase("tenants"));
    }
  }

  private static void writesAndSequencesStayInStep(TwoDatabases databases, Connection connection)
      throws SQLException {
    run(connection, "CREATE SEQUENCE s");
    assertEquals("1", column(connection, "SELECT nextval('s')"));
    databases.assertBoth("2", "SELECT nextval('s')");
    String insert = "INSERT INTO item (name) VALUES ('a'), ('b') RETURNING id";
    assertEquals("1,2", column(connection, "WITH i AS (" + insert + ") SELECT id FROM i"));
    try (PreparedStatement delete =
        connection.prepareStatement("DELETE FROM item WHERE id = ANY (?)")) {
      delete.setArray(1, connection.createArrayOf("int4", new Integer[] {2, 3}));
      assertEquals(1, delete.executeUpdate());
    }
    databases.assertBoth("a", "SELECT name FROM item");
  }

  private static void shadowsSeeTheSessionAndEqualValues(Connection connection)
      throws SQLException {
    run(connection, "SET app.tenant = 'a'");
    String tenant = "SELECT current_setting('app.tenant')";
    column(connection, tenant);
    column(
        connection,
        "SELECT avg(id) / 3, count(*) > 0, ARRAY[1, 2], DATE '2024-02-29', TIME '01:02:03',"
            + " TIMESTAMPTZ '2024-01-01 00:00:00+02', '{\"a\": 1}'::jsonb,"
            + " 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::uuid FROM item");
    awaitShadows(rollout(connection), 2);
    assertEquals(List.of(), rollout(connection).getDifferences());
    rollout(connection).setReadPercent(100);
    run(connection, "SELECT set_config('app.tenant', 'b', false)");
    assertEquals("b", column(connection, tenant));
    assertEquals(1, counter(rollout(connection), "newReads"));
  }

  private static void anAbortedTransactionCommitsNowhere(
      TwoDatabases databases, Connection connection) throws SQLException {
    run(connection, "BEGIN");
    run(connection, "INSERT INTO item (name) VALUES ('c')");
    assertThrows(SQLException.class, () -> run(connection, "SELECT 1 / 0"));
    run(connection, "COMMIT AND CHAIN");
    run(connection, "INSERT INTO item (name) VALUES ('e')");
    run(connection, "ROLLBACK AND CHAIN");
    run(connection, "INSERT INTO item (name) VALUES ('f')");
    assertThrows(SQLException.class, () -> run(connection, "SELECT 1 / 0"));
    run(connection, "COMMIT");
    connection.setAutoCommit(false);
    run(connection, "INSERT INTO item (name) VALUES ('d')");
    assertThrows(SQLException.class, () -> run(connection, "SELECT 1 / 0"));
    connection.commit();
    databases.assertBoth("a", "SELECT name FROM item");
  }

  private static void readsFollowATenantThatChangesUnseen(String url) throws SQLException {
    try (TwoDatabases databases = new TwoDatabases(url)) {
      run(
          databases.oldDatabase,
          """
          CREATE FUNCTION enter() RETURNS text RETURN set_config('app.tenant', 'b', false);
          CREATE FUNCTION entering() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM enter(); RETURN NEW; END';
          CREATE TRIGGER entering BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION entering()
          """);
      String query = "SELECT name || current_setting('app.tenant') FROM side";
      for (String change :
          List.of(
              "SELECT enter()",
              "DO 'BEGIN PERFORM enter(); END'",
              "INSERT INTO item (name) VALUES ('x')")) {
        try (Connection connection = databases.connect("readPercent=100")) {
          run(connection, "SET app.tenant = 'a'");
          assertEquals("newa", column(connection, query));
          run(connection, change);
          assertEquals("oldb", column(connection, query), change);
          rollout(connection).setWrites("new");
          assertFalse(connection.isValid(1));
          assertEquals(
              "08003",
              assertThrows(SQLException.class, () -> column(connection, query)).getSQLState());
          rollout(connection).setWrites("old");
        }
      }
    }
  }
}
