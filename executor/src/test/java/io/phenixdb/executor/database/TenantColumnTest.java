package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which column is the tenant column of a table. */
class TenantColumnTest {
  private static final String TABLE =
      "CREATE TABLE t (id INT, org INT, owner TEXT, \"It's AND\" TEXT, flag BOOLEAN)";

  @TempDir Path folder;

  private static String tenant(Database database) {
    Catalog catalog = database.engine().catalog();
    return catalog.tenantColumn(catalog.table(new QualifiedName("main", "t")).id())
            instanceof ColumnDefinition column
        ? column.name()
        : "none";
  }

  @Test
  void aPolicyThatComparesAColumnWithTheSessionGivesTheDefault() {
    String cases =
        """
        owner: owner = current_setting('app.tenant')
        owner: id > 0 AND t.owner = current_user
        owner: flag OR session_user = owner
        owner: owner IN ('all', (SELECT current_setting('app.tenant')))
        owner: owner = ANY (string_to_array(current_setting('app.tenants'), ','))
        owner: (flag OR owner IS NOT DISTINCT FROM user) AND id > 0
        org: org = current_setting('app.org', true)::int AND owner = current_user
        org: NULLIF(current_setting('app.org', true), '')::int = org
        org: org::varchar(9) = current_setting('app.org')
        It's AND: "It's AND" = current_user
        none: org <= current_setting('app.level')::int
        none: owner <> current_user
        none: NOT (owner = current_user)
        none: NOT (current_user = owner)
        none: owner = 'current_setting(CURRENT_USER)'
        none: flag = current_setting('app.flag')::boolean
        none: current_user = 'admin' OR flag
        none: id IN (SELECT id FROM member WHERE flag AND owner = current_user)
        """;
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      run(session, TABLE);
      run(session, "CREATE TABLE member (id INT, owner TEXT)");
      run(session, "CREATE POLICY own ON t USING (owner = current_user)");
      assertEquals("none", tenant(database));
      run(session, "ALTER TABLE t ENABLE ROW LEVEL SECURITY");
      for (String line : cases.lines().toList()) {
        String[] parts = line.split(": ", 2);
        run(session, "ALTER POLICY own ON t USING (" + parts[1] + ")");
        assertEquals(parts[0], tenant(database), line);
      }
    }
  }

  @Test
  void theDeclaredColumnOutlastsARestartAndFollowsItsChanges() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
        Session session = database.connect("me")) {
      run(session, TABLE + " WITH (fillfactor = 70, tenant_column = id)");
      assertEquals("id", tenant(database));
      String definition = (String) value(session, "SHOW CREATE TABLE t");
      run(session, "DROP TABLE t");
      run(session, definition);
      assertEquals("id", tenant(database));
      run(session, "CREATE POLICY own ON t USING (owner = current_user)");
      run(session, "ALTER TABLE t ENABLE ROW LEVEL SECURITY");
      run(session, "ALTER TABLE t SET (fillfactor = 70, tenant_column = org)");
    }
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
        Session session = database.connect("me")) {
      assertEquals("org", tenant(database));
      run(session, "ALTER TABLE t RENAME org TO firm");
      run(session, "ALTER TABLE t ALTER firm TYPE TEXT");
      assertEquals("firm", tenant(database));
      assertState(
          SqlState.DATATYPE_MISMATCH,
          () -> run(session, "ALTER TABLE t ALTER firm TYPE REAL USING firm::real"));
      assertState(
          SqlState.DATATYPE_MISMATCH,
          () -> run(session, "ALTER TABLE t SET (tenant_column = flag)"));
      assertState(
          SqlState.UNDEFINED_COLUMN,
          () -> run(session, "ALTER TABLE t SET (tenant_column = gone)"));
      run(session, "ALTER TABLE t DROP firm");
      assertEquals("owner", tenant(database));
      run(session, "ALTER TABLE t SET (tenant_column = 'It''s AND')");
      assertEquals("It's AND", tenant(database));
      run(session, "ALTER TABLE t RESET (tenant_column)");
      assertEquals("owner", tenant(database));
    }
  }
}
