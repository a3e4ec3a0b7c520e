package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the catalog for PostgreSQL's clients keeps, shows to whom, and leaves to users. */
final class PostgresCatalogTest {
  private static final String EVERY_OID =
      "SELECT 'class', relname, oid FROM pg_class UNION ALL"
          + " SELECT 'type', typname, oid FROM pg_type UNION ALL"
          + " SELECT 'constraint', conname, oid FROM pg_constraint UNION ALL"
          + " SELECT 'schema', nspname, oid FROM pg_namespace UNION ALL"
          + " SELECT 'label', enumlabel, oid FROM pg_enum UNION ALL"
          + " SELECT 'default', adrelid::regclass::text || adnum, oid FROM pg_attrdef"
          + " ORDER BY 1, 2, 3";

  @TempDir Path folder;

  private static Database open(Path directory) {
    return EmbeddedDatabase.open(
        new DatabaseOptions(
            new StorageOptions(
                directory, true, Durability.ON, 10, 131_072, null, false, Clock.systemUTC()),
            64L << 20));
  }

  @Test
  void objectsKeepTheirOidsAcrossOpenings() {
    List<List<Object>> before;
    try (Database database = open(folder.resolve("db"));
        Session session = database.connect("me")) {
      run(session, "CREATE SCHEMA shop");
      run(session, "CREATE TYPE shop.mood AS ENUM ('sad', 'ok')");
      run(
          session,
          "CREATE TABLE shop.item (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name TEXT"
              + " UNIQUE DEFAULT 'x', mood shop.mood, CHECK (name <> ''))");
      run(session, "CREATE VIEW shop.named AS SELECT name FROM shop.item");
      before = rows(session, EVERY_OID);
      // Ids between them are given out and gone when the database is opened again.
      run(session, "CREATE TABLE gone (a INT PRIMARY KEY)");
      run(session, "DROP TABLE gone");
    }
    try (Database database = open(folder.resolve("db"));
        Session session = database.connect("me")) {
      assertEquals(before, rows(session, EVERY_OID));
    }
  }

  @Test
  void everyOidIsTakenOnce() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      run(session, "CREATE TYPE mood AS ENUM ('sad', 'ok')");
      for (int i = 0; i < 50; i++) {
        run(session, "CREATE TABLE t" + i + " (a INT PRIMARY KEY, b mood UNIQUE, c mood[])");
      }
      for (String table :
          List.of("pg_class", "pg_type", "pg_constraint", "pg_opclass", "pg_proc")) {
        assertEquals(
            List.of(),
            rows(session, "SELECT oid FROM " + table + " GROUP BY oid HAVING COUNT(*) > 1"),
            table);
      }
      assertEquals(
          List.of(),
          rows(
              session,
              "SELECT a.attname FROM pg_attribute a WHERE a.atttypid NOT IN"
                  + " (SELECT oid FROM pg_type)"));
    }
  }

  @Test
  void aTableOfAUserComesBeforeOneOfPostgresOnlyIfThePathSaysSo() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      run(session, "CREATE TABLE pg_class (note TEXT)");
      assertEquals(
          1259L, value(session, "SELECT oid FROM pg_class WHERE oid = 'pg_class'::regclass"));
      run(session, "SET search_path = main, pg_catalog");
      run(session, "INSERT INTO pg_class VALUES ('mine')");
      assertEquals("mine", value(session, "SELECT note FROM pg_class"));
      assertEquals(
          "main",
          value(
              session,
              "SELECT n.nspname FROM pg_catalog.pg_class c JOIN pg_namespace n ON n.oid ="
                  + " c.relnamespace WHERE c.oid = 'pg_class'::regclass"));
      assertEquals(1259L, value(session, "SELECT 'pg_catalog.pg_class'::regclass::oid"));
      assertEquals("pg_catalog.pg_class", value(session, "SELECT 1259::regclass"));
    }
  }

  @Test
  void aChangeWithinATransactionIsSeenThereAlone() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me");
        Session other = database.connect("me")) {
      String count = "SELECT COUNT(*) FROM pg_class WHERE relname = 't'";
      run(session, "BEGIN");
      run(session, "CREATE TABLE t (a INT)");
      assertEquals(1L, value(session, count));
      assertEquals(0L, value(other, count));
      run(session, "ROLLBACK");
      assertEquals(0L, value(session, count));
    }
  }

  @Test
  void namesFollowTheSession() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me");
        Session client = database.connect("me")) {
      run(session, "CREATE TABLE t (a INT, b VARCHAR(3))");
      run(client, "SET catalog_names = postgresql");
      String schema = "SELECT relnamespace::regnamespace::text FROM pg_class WHERE relname = 't'";
      assertEquals("main", value(session, schema));
      assertEquals("public", value(client, schema));
      assertEquals("main", value(session, "SELECT CURRENT_SCHEMA"));
      assertEquals("public", value(client, "SELECT CURRENT_SCHEMA"));
      String types =
          "SELECT table_schema, data_type FROM information_schema.columns WHERE table_name = 't'"
              + " AND column_name = 'b'";
      assertEquals(List.of(List.of("main", "character varying")), rows(session, types));
      assertEquals(List.of(List.of("public", "character varying")), rows(client, types));
      // A schema of that name keeps it.
      run(session, "DROP SCHEMA public CASCADE");
      run(session, "CREATE SCHEMA own");
      run(session, "ALTER SCHEMA own RENAME TO public");
      run(session, "CREATE TABLE main.t (b TEXT)");
      assertEquals("main", value(client, schema));
      assertState(SqlState.INVALID_ARGUMENT, () -> run(client, "SET catalog_names = oracle"));
    }
  }

  @Test
  void privilegesAreThoseOfTheRoleThatIsNamed() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session owner = database.connect("")) {
      run(owner, "CREATE SCHEMA shop");
      run(owner, "CREATE TABLE shop.item (a INT)");
      run(owner, "CREATE VIEW shop.items AS SELECT a FROM shop.item");
      run(owner, "CREATE ROLE reader");
      run(owner, "CREATE ROLE stranger");
      run(owner, "GRANT USAGE ON SCHEMA shop TO reader");
      run(owner, "GRANT SELECT ON shop.item TO reader");
      String may =
          "SELECT has_table_privilege(?, 'shop.item', 'SELECT'),"
              + " has_table_privilege(?, 'shop.item', 'INSERT'),"
              + " has_schema_privilege(?, 'shop', 'USAGE')";
      assertEquals(
          List.of(List.of(true, false, true)), rows(owner, may, "reader", "reader", "reader"));
      assertEquals(
          List.of(List.of(false, false, false)),
          rows(owner, may, "stranger", "stranger", "stranger"));
      assertEquals(
          "phenix=arwdDxt/phenix reader=r/phenix",
          value(owner, "SELECT array_to_string(relacl, ' ') FROM pg_class WHERE relname = 'item'"));
      assertState(SqlState.UNDEFINED_OBJECT, () -> rows(owner, may, "nobody", "nobody", "nobody"));
      // Whoever asks first, the columns of views are there for all.
      try (Session stranger = database.connect("stranger")) {
        String columns =
            "SELECT COUNT(*) FROM pg_attribute WHERE attrelid = 'shop.items'::regclass";
        assertEquals(1L, value(stranger, columns));
        assertEquals(1L, value(owner, columns));
      }
    }
  }

  @Test
  void aRenamedTableKeepsItsOid() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      run(session, "CREATE TABLE t (a INT)");
      Object oid = value(session, "SELECT 't'::regclass::oid");
      run(session, "ALTER TABLE t RENAME TO u");
      assertEquals(oid, value(session, "SELECT 'u'::regclass::oid"));
      run(session, "CREATE TABLE t (a INT)");
      assertNotEquals(oid, value(session, "SELECT 't'::regclass::oid"));
    }
  }
}
