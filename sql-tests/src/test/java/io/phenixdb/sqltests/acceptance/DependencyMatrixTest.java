package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.server.console.ConsoleCommand;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.sqltests.acceptance.DependencyMatrix.Cell;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link DependencyMatrix} has PostgreSQL's outcomes, also after a restart and after both kinds
 * of dump.
 */
@Tag("long")
class DependencyMatrixTest {
  private static final String PASSWORD = "secret";
  private static final String ROLES =
      "CREATE USER me SUPERUSER PASSWORD 'secret'; CREATE ROLE reader";

  /** All cells run with {@code -Dphenix.test.scale}. */
  private static final int STRIDE = Integer.getInteger("phenix.test.scale", 1) > 1 ? 1 : 3;

  /**
   * PostgreSQL refuses a new type for a column that these read. Release 7e9813f1 allowed it under
   * each of them, so it must keep working: they are bound again.
   */
  private static final Set<String> FOLLOW_NEW_TYPES =
      Set.of(
          "view",
          "materialized view",
          "policy",
          "trigger",
          "function body",
          "graph",
          "tier policy");

  @TempDir Path folder;
  private final Map<Cell, List<String>> expected = new LinkedHashMap<>();
  private final List<String> differences = new ArrayList<>();

  private interface Work {
    void with(Connection connection, String uri) throws Exception;
  }

  @Test
  void everyChangeHasTheOutcomeThatItHasInPostgres() throws Exception {
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    try (TestPostgres server = TestPostgres.start();
        Connection postgres = DriverManager.getConnection(server.url("postgres"))) {
      assertEquals("", run(postgres, ROLES, true));
      serve(
          "source",
          (phenix, _) -> {
            assertEquals("", run(phenix, ROLES, true));
            List<Cell> cells = DependencyMatrix.cells();
            for (int i = 0; i < cells.size(); i += STRIDE) {
              change(cells.get(i), postgres, phenix);
            }
            compare("at once", phenix);
          });
    }
    assertTrue(expected.size() > 400 / STRIDE, "only " + expected.size() + " cells");
    String pgDump = folder.resolve("pg_dump.sql").toString();
    serve(
        "source",
        (phenix, uri) -> {
          compare("after a restart", phenix);
          client("pg_dump", "-f", pgDump, uri);
        });
    serve(
        "restored",
        (phenix, uri) -> {
          assertEquals("", run(phenix, ROLES, true));
          client("psql", "-Xq", "-f", pgDump, uri);
          compare("after pg_dump", phenix);
        });
    Path dump = folder.resolve("dump.sql");
    console("source", "-e", ".dump > " + dump);
    console("loaded", "-f", dump.toString());
    serve("loaded", (phenix, _) -> compare("after .dump", phenix));
    assertEquals("", String.join("\n", differences));
  }

  private void change(Cell cell, Connection postgres, Connection phenix) throws SQLException {
    if (run(postgres, cell.setUp(true), true).startsWith("!")) {
      return; // PostgreSQL allows no such expression there.
    }
    if (!expect(cell, "creation", "", run(phenix, cell.setUp(false), true))) {
      return;
    }
    String wanted = run(postgres, cell.action(), true);
    boolean follows =
        wanted.startsWith("!0A000")
            && cell.change().endsWith("TYPE SMALLINT")
            && FOLLOW_NEW_TYPES.contains(cell.dependent().name());
    expect(cell, "change", follows ? "" : wanted, run(phenix, cell.action(), true));
    expected.put(
        cell, List.of(run(postgres, cell.probe(true), false), run(postgres, cell.drop(), false)));
  }

  private void compare(String when, Connection phenix) throws SQLException {
    for (Map.Entry<Cell, List<String>> each : expected.entrySet()) {
      Cell cell = each.getKey();
      String value = each.getValue().getFirst();
      String found = run(phenix, cell.probe(false), false);
      // EXPLAIN TIER POLICY counts the one row for which the expression is 7.
      expect(
          cell,
          when,
          cell.dependent().name().equals("tier policy")
              ? (value.equals("7") ? "1" : "!42704")
              : value,
          found);
      String drop = each.getValue().getLast();
      if (!drop.startsWith("!42")) {
        expect(cell, "DROP " + when, drop, run(phenix, cell.drop(), false));
      }
    }
  }

  /** Errors are compared by their SQLSTATE. */
  private boolean expect(Cell cell, String step, String wanted, String found) {
    boolean same =
        wanted.startsWith("!") ? found.startsWith(wanted.substring(0, 6)) : wanted.equals(found);
    if (!same) {
      differences.add(cell + ", " + step + ": [" + found + "], not [" + wanted + "]");
    }
    return same;
  }

  /** The value of the last statement of a transaction, or an exclamation mark and the error. */
  private static String run(Connection connection, String script, boolean commit)
      throws SQLException {
    connection.setAutoCommit(false);
    String value = "";
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.split("; ", -1)) {
        value = "";
        if (statement.execute(sql)) {
          try (ResultSet rows = statement.getResultSet()) {
            value =
                rows.next()
                    ? String.valueOf(
                        rows.getString(
                            sql.startsWith("EXPLAIN") ? rows.findColumn("row_count") : 1))
                    : "";
          }
        }
      }
      if (commit) {
        connection.commit();
      }
      return value;
    } catch (SQLException e) {
      return "!" + e.getSQLState() + " " + e.getMessage().lines().findFirst().orElseThrow();
    } finally {
      connection.rollback();
    }
  }

  private void serve(String name, Work work) throws Exception {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve(name)));
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0))) {
      String uri =
          "postgresql://127.0.0.1:%d/%s?user=me&password=%s"
              .formatted(server.postgresPort(), database.name(), PASSWORD);
      try (Connection connection = DriverManager.getConnection("jdbc:" + uri)) {
        work.with(connection, uri);
      }
    }
  }

  private void client(String... command) throws Exception {
    command[0] = TestPostgres.program(command[0]).orElseThrow().toString();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    output
        .lines()
        .filter(line -> line.contains("ERROR") || line.startsWith("pg_dump:"))
        .forEach(differences::add);
    assertEquals(0, process.waitFor(), String.join("\n", differences));
  }

  private void console(String name, String option, String value) {
    StringWriter errors = new StringWriter();
    if (ConsoleCommand.run(
            InputStream.nullInputStream(),
            new PrintWriter(Writer.nullWriter()),
            new PrintWriter(errors, true),
            List.of(folder.resolve(name).toString(), "--continue", option, value))
        != 0) {
      differences.add(errors.toString());
    }
  }
}
