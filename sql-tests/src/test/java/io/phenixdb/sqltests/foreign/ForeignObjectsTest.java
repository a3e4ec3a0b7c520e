package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Foreign objects last as other definitions do, and their credentials are never shown. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class ForeignObjectsTest {
  private static final String SECRET = "Xq7zK9";
  private static final String SOURCE = "jdbc:h2:mem:foreign-objects";
  private static final String COUNT = "SELECT COUNT(*) FROM main.item";

  @TempDir private Path folder;
  private Client source;

  @BeforeEach
  void createSource() throws SQLException {
    source = new Client(DriverManager.getConnection(SOURCE, "remote", SECRET));
    source.run(
        "CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR(9))",
        "INSERT INTO item VALUES (1, 'a')");
  }

  @AfterEach
  void dropSource() throws SQLException {
    source.close();
  }

  private Client open(String name, String options) throws Exception {
    Files.createDirectories(folder.resolve(name));
    return Client.of("jdbc:phenix:" + folder.resolve(name) + options);
  }

  private static void define(Client local) throws SQLException {
    local.run(
        "CREATE SERVER s FOREIGN DATA WRAPPER jdbc OPTIONS (url '" + SOURCE + "')",
        "CREATE USER MAPPING FOR PUBLIC SERVER s OPTIONS (user 'remote', password '"
            + SECRET
            + "')",
        "IMPORT FOREIGN SCHEMA public LIMIT TO (item) FROM SERVER s INTO main");
  }

  @Test
  void theyOutlastARestartABackupAndEncryption() throws Exception {
    Path key =
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    String encrypted = ";encryptionKey=" + key;
    try (Client local = open("db", encrypted)) {
      define(local);
    }
    try (Client local = open("db", encrypted)) {
      assertEquals("1", local.rows(COUNT));
      local.run(
          "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
          "RESTORE DATABASE FROM '"
              + folder.resolve("backup")
              + "' TO '"
              + folder.resolve("restored")
              + "'");
    }
    try (Client local = open("restored", encrypted)) {
      assertEquals("1", local.rows(COUNT));
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET), file.toString());
      }
    }
  }

  @Test
  void aDumpHasTheDefinitionsButNeitherRowsNorPasswords() throws Exception {
    try (Client local = Client.of("jdbc:phenix:mem:");
        Client copy = Client.of("jdbc:phenix:mem:")) {
      define(local);
      local.run(
          "CREATE VIEW v AS SELECT id FROM item",
          "CREATE ROLE ann",
          "CREATE USER MAPPING FOR ann SERVER s OPTIONS (user 'ann')",
          "GRANT USAGE ON FOREIGN SERVER s TO ann",
          "GRANT SELECT ON item TO ann",
          "COMMENT ON COLUMN item.id IS 'key'",
          "ALTER FOREIGN TABLE item ALTER name SET DEFAULT 'x', ADD CHECK (id > 0)");
      String statements =
          "SELECT statement FROM sys.dump WHERE statement IS NOT NULL ORDER BY step";
      List<String> dump = List.of(local.rows(statements).split(" \\| ", -1));
      assertTrue(local.rows("SELECT warning FROM sys.dump").contains("passwords for server s"));
      copy.run(dump.toArray(String[]::new));
      assertEquals(local.rows(statements), copy.rows(statements));
      copy.fails("HV00N", COUNT);
      copy.run("ALTER USER MAPPING FOR PUBLIC SERVER s OPTIONS (password '" + SECRET + "')");
      assertEquals("1", copy.rows("SELECT id FROM v"));
    }
  }

  @Test
  void jdbcListsForeignTablesAndAConfinedSessionCannotUseThem() throws SQLException {
    try (Client local = Client.of("jdbc:phenix:mem:")) {
      define(local);
      ResultSet tables =
          local
              .connection()
              .getMetaData()
              .getTables(null, null, null, new String[] {"FOREIGN TABLE"});
      assertTrue(tables.next());
      assertEquals("item", tables.getString("TABLE_NAME"));
      assertEquals("1", local.rows(COUNT));
      local.run("SET enable_external_access = off");
      local.fails("42501", COUNT);
      local.fails("42501", "INSERT INTO item VALUES (2, 'b')");
    }
  }

  @Test
  void whatNeedsLocalRowsIsRefusedAndDefinitionsLeaveTheSourceAlone() throws SQLException {
    try (Client local = Client.of("jdbc:phenix:mem:")) {
      define(local);
      local.fails("0A000", "INSERT INTO item VALUES (1, 'a') ON CONFLICT DO NOTHING");
      local.fails("0A000", "WITH gone AS (DELETE FROM item RETURNING id) SELECT * FROM gone");
      local.fails(
          "0A000",
          "MERGE INTO item USING (VALUES (1)) v (id) ON item.id = v.id WHEN MATCHED THEN DELETE");
      local.fails("0A000", "SELECT * FROM item FOR UPDATE");
      local.fails("0A000", "UPDATE item SET name = DEFAULT");
      local.fails("42703", "DELETE FROM item WHERE ctid = '(0,0)'");
      local.run(
          "CREATE DOMAIN word AS TEXT",
          "ALTER FOREIGN TABLE item ALTER name TYPE word, ADD CHECK (id > 5)",
          "ALTER DOMAIN word ADD CHECK (VALUE <> 'a')");
      local.fails("23514", "INSERT INTO item VALUES (2, 'b')");
      assertEquals("1, a", source.rows("SELECT * FROM item"));
    }
  }

  @Test
  void noOutputHasAPassword() throws Exception {
    Files.createDirectories(folder.resolve("db"));
    Files.writeString(folder.resolve("db/settings.properties"), "audit = on\n");
    StringBuffer shown = new StringBuffer();
    Logger root = Logger.getLogger("");
    Level level = root.getLevel();
    Handler handler = collecting(shown);
    root.addHandler(handler);
    root.setLevel(Level.FINE);
    try (Client local = open("db", "")) {
      local.run("SET log_min_duration_statement = 0");
      define(local);
      shown.append(local.rows("EXPLAIN (ANALYZE, VERBOSE) " + COUNT));
      failInManyWays(local, shown);
      String tables =
          "SELECT table_schema || '.' || table_name FROM information_schema.tables WHERE table_schema IN ('sys', 'pg_catalog', 'information_schema')";
      for (String table : local.rows(tables).split(" \\| ", -1)) {
        shown.append(table).append(local.rows("SELECT * FROM " + table)).append('\n');
      }
    } finally {
      root.removeHandler(handler);
      root.setLevel(level);
    }
    String text = shown.toString();
    assertTrue(
        text.contains("PutServer")
            && text.contains("CREATE USER MAPPING")
            && text.contains("url=jdbc:none"),
        "the outputs were collected");
    int found = text.indexOf(SECRET);
    assertEquals(
        "", found < 0 ? "" : text.substring(Math.max(0, found - 300), found + SECRET.length()));
  }

  private static void failInManyWays(Client local, StringBuffer shown) throws SQLException {
    List<String> urls =
        List.of(
            "jdbc:none://u:%s@h/d",
            "jdbc:none:d;PWD=%s",
            "jdbc:none:thin:u/%s@h",
            "jdbc:postgresql://[?password=%s",
            "jdbc:postgresql://u:%s@[/d",
            "jdbc:mariadb:no-mode://?password=%s",
            SOURCE + ";USER=wrong;PASSWORD=%s",
            SOURCE + ";PASSWORD=%s;BROKEN");
    for (int i = 0; i < urls.size(); i++) {
      local.run(
          "CREATE SERVER s%d FOREIGN DATA WRAPPER jdbc OPTIONS (url '%s')"
              .formatted(i, urls.get(i).formatted(SECRET)));
      shown.append(
          trace(local.fails("HV00N", "IMPORT FOREIGN SCHEMA a FROM SERVER s" + i + " INTO main")));
    }
    for (String wrong :
        List.of(
            "ALTER USER MAPPING FOR PUBLIC SERVER s OPTIONS (SET password \"%s\")",
            "ALTER USER MAPPING FOR PUBLIC SERVER s OPTIONS (SET password = '%s')",
            "ALTER USER MAPPING FOR PUBLIC SERVER s OPTIONS (password '%s')",
            "ALTER USER MAPPING FOR PUBLIC SERVER s OPTIONS (pasword '%s')",
            "ALTER SERVER s OPTIONS (SET url 'postgres://u:%s@h')",
            "ALTER SERVER s 'jdbc:h2:a;PWD=%s'",
            "ALTER SERVER s OPTIONS (SET url 'jdbc:h2:a;PWD=%s",
            "EXPLAIN ALTER SERVER nothing OPTIONS (SET url 'jdbc:h2:a;PWD=%s')",
            "DO $$ BEGIN ALTER SERVER nothing OPTIONS (SET url 'jdbc:h2:a;PWD=%s'); END $$")) {
      shown.append(
          trace(assertThrows(SQLException.class, () -> local.run(wrong.formatted(SECRET)))));
    }
  }

  private static String trace(SQLException failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  private static Handler collecting(StringBuffer text) {
    return new Handler() {
      @Override
      public void publish(LogRecord entry) {
        text.append(new SimpleFormatter().format(entry));
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
  }
}
