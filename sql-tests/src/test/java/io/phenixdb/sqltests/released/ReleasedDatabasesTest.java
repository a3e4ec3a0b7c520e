package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three encrypted databases of release 0.5.0, whose copies of the role {@code clerk} disagree. See
 * {@code databases-a6149935.sql}.
 */
class ReleasedDatabasesTest {
  private static final List<String> DATABASES = List.of("postgres", "shop", "twin");
  private static final String CLERK =
      "SELECT pg_has_role(oid, 'payroll', 'member'), pg_has_role(oid, 'auditor', 'member'), rolcanlogin, rolcreatedb, rolconnlimit FROM pg_roles WHERE rolname = 'clerk'";

  private final Logger logger =
      Logger.getLogger("io.phenixdb.executor.session.group.ReleasedRoles");
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          warnings.add(entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @TempDir private Path folder;
  private String url;

  @BeforeEach
  void unzip() throws IOException {
    Path key =
        Files.writeString(
            folder.resolve("master.key"), "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=\n");
    ReleasedDataTest.unzipped("databases-a6149935.zip", folder);
    url = "jdbc:phenix:" + folder.resolve("postgres") + ";encryptionKey=" + key;
    logger.addHandler(handler);
  }

  @AfterEach
  void stopListening() {
    logger.removeHandler(handler);
  }

  private String answer(String database, String user, String query) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(url + ";database=" + database, user, "");
        Statement statement = connection.createStatement()) {
      return ReleasedDataTest.answer(statement, query);
    }
  }

  private void assertDenied(String database, String user, String query) {
    assertEquals(
        "42501",
        assertThrows(SQLException.class, () -> answer(database, user, query)).getSQLState());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void privilegesStayAndTheNarrowerCopyOfARoleHolds(boolean readOnly) throws SQLException {
    url += ";readOnly=" + readOnly;
    try (Connection main = DriverManager.getConnection(url)) {
      assertTrue(main.isValid(0));
      assertEquals("main", answer("postgres", "clerk", "SELECT words FROM note"));
      assertDenied("postgres", "ann", "SELECT words FROM note");
      for (String database : List.of("shop", "twin")) {
        assertEquals("3", answer(database, "ann", "SELECT sum(amount) FROM salary"));
        assertEquals("clerk", answer(database, "clerk", "SELECT tenant FROM own"));
        assertDenied(database, "clerk", "SELECT amount FROM salary");
      }
      for (String database : DATABASES) {
        assertEquals("false|true|true|false|3", answer(database, "", CLERK));
      }
    }
    assertTrue(warnings.getFirst().contains("role clerk"), warnings::toString);
    assertTrue(warnings.getFirst().contains("database shop"), warnings::toString);
    assertTrue(warnings.stream().allMatch(each -> each.contains("role clerk")), warnings::toString);
  }

  @Test
  void theCopiesCountOnlyOnce() throws SQLException {
    DriverManager.getConnection(url).close();
    try (Connection main = DriverManager.getConnection(url);
        Statement statement = main.createStatement()) {
      statement.execute("GRANT payroll TO clerk");
    }
    warnings.clear();
    assertEquals("3", answer("shop", "clerk", "SELECT sum(amount) FROM salary"));
    assertEquals(List.of(), warnings);
  }

  @Test
  void eachDatabaseKeepsItsSettings() throws SQLException {
    String both = "SELECT current_setting('lock_timeout'), current_setting('statement_timeout')";
    assertEquals("9s|0", answer("postgres", "", both));
    assertEquals("0|8min", answer("shop", "", both));
    assertEquals("0|0", answer("twin", "", both));
  }
}
