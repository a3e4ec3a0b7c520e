package io.phenixdb.migration;

import static io.phenixdb.migration.LiveSourceSuite.roundTrip;
import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources with PostgreSQL 18's rules for generated columns, and with pgvector. */
@Tag("long")
class Postgres18MigrationTest {
  private static final String STORED =
      "(id int NOT NULL, g int GENERATED ALWAYS AS (id * 2) STORED, n int NOT NULL)";
  private static final String VIRTUAL = STORED.replace("STORED", "VIRTUAL");
  private static final String KEY = "ALTER TABLE @ ADD PRIMARY KEY (id)";
  private static final String BY_INDEX =
      "CREATE UNIQUE INDEX @_n ON @ (n);\nALTER TABLE @ REPLICA IDENTITY USING INDEX @_n";
  private static final String WRITES =
      "UPDATE @ SET n = n + 10;\nDELETE FROM @ WHERE id = 1;\nINSERT INTO @ (id, n) VALUES (3, 3);\n";
  private static final String IDENTITIES =
      "SELECT string_agg(relreplident::text, '' ORDER BY relname) FROM pg_class WHERE relnamespace = 'public'::regnamespace";

  private static TestPostgres server;

  @TempDir private Path folder;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "PHENIX_POSTGRES_18_BIN is not set");
    server = TestPostgres.start(TestPostgres.version18().orElseThrow());
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  private Migrator migrator(String name, String script) throws SQLException {
    String source = server.createDatabase(name);
    execute(source, script);
    return new Migrator(source, "jdbc:phenix:" + folder.resolve(name));
  }

  /** The script of a table with two rows, whose name is left as {@code @}. */
  private static String table(String... parts) {
    return "CREATE TABLE @ "
        + String.join(";\n", parts)
        + ";\nINSERT INTO @ (id, n) VALUES (1, 1), (2, 2);\n";
  }

  @Test
  void tablesWithGeneratedColumnsStayWritableAndAreFollowed() throws Exception {
    List<String> tables =
        List.of(
            table(STORED),
            table(STORED, KEY),
            table(STORED, KEY + " DEFERRABLE"),
            table(STORED, "ALTER TABLE @ ADD PRIMARY KEY (g)"),
            table(STORED, KEY + ", REPLICA IDENTITY FULL"),
            table(STORED, KEY + ", REPLICA IDENTITY NOTHING"),
            table(STORED, BY_INDEX),
            table(
                STORED + " PARTITION BY RANGE (id)", "CREATE TABLE @_rest PARTITION OF @ DEFAULT"),
            table(
                "(id int, n int)",
                "CREATE TABLE @_child () INHERITS (@)",
                "INSERT INTO @_child VALUES (2, 7)"),
            table(VIRTUAL, KEY),
            table(VIRTUAL, KEY + ", REPLICA IDENTITY FULL"),
            table(VIRTUAL, KEY + ", REPLICA IDENTITY NOTHING"),
            table(VIRTUAL, KEY, BY_INDEX));
    StringBuilder schema = new StringBuilder();
    StringBuilder onSource = new StringBuilder();
    StringBuilder onTarget = new StringBuilder();
    for (int i = 0; i < tables.size(); i++) {
      schema.append(tables.get(i).replace("@", "t" + i));
      onSource.append(WRITES.replace("@", "t" + i));
      onTarget.append(
          "UPDATE @ SET n = n + 100;\nDELETE FROM @ WHERE id = 2;\nINSERT INTO @ (id, n) VALUES (4, 4);\n"
              .replace("@", "t" + i));
    }
    Migrator migrator = migrator("followed", schema.toString());
    String before = query(migrator.source(), IDENTITIES);
    roundTrip(migrator, "copy", onSource.toString(), onTarget.toString().strip());
    assertEquals(before, query(migrator.source(), IDENTITIES));
  }

  @Test
  void tablesThatCannotBePublishedSafelyAreCopiedWithoutFollowing() throws Exception {
    List<String> tables =
        List.of(
            table(VIRTUAL),
            table(VIRTUAL, KEY + " DEFERRABLE"),
            table(
                VIRTUAL + " PARTITION BY RANGE (id)", "CREATE TABLE @_rest PARTITION OF @ DEFAULT"),
            table(VIRTUAL, KEY, BY_INDEX, "CREATE PUBLICATION own FOR TABLE @ WHERE (n > 0)"),
            table(STORED, BY_INDEX, "CREATE PUBLICATION own FOR ALL TABLES"),
            table("(id int, n int NOT NULL)", BY_INDEX, "CREATE PUBLICATION own FOR TABLE @ (n)"));
    for (int i = 0; i < tables.size(); i++) {
      Migrator migrator = migrator("unfollowed" + i, tables.get(i).replace("@", "t"));
      migrator.succeeds("copy", "table public.t");
      migrator.succeeds("verify", "no differences");
      execute(migrator.source(), WRITES.replace("@", "t"));
      migrator.fails("follow", "table public.t");
    }
  }

  @Test
  void vectorsAndTheirIndexesAreMigrated() throws Exception {
    assumeTrue(server.hasExtension("vector"));
    Migrator migrator =
        migrator(
            "vectors",
            """
            CREATE EXTENSION vector;
            CREATE TABLE doc (id serial PRIMARY KEY, e vector(3), h halfvec(2), s sparsevec(9));
            INSERT INTO doc (e, h, s) SELECT ARRAY[random(), 1e-7, g * 1e9], ARRAY[random(), g], '{2:0.1}/9' FROM generate_series(1, 99) g;
            CREATE INDEX near ON doc USING hnsw (e vector_cosine_ops) WITH (m = 8);
            CREATE INDEX lists ON doc USING ivfflat (h halfvec_l2_ops) WITH (lists = 2)\
            """);
    migrator.succeeds("plan", "index (2): doc.lists, doc.near");
    roundTrip(
        migrator,
        "copy",
        "UPDATE doc SET e = '[0.1,2,3]' WHERE id = 1",
        "INSERT INTO doc (e) VALUES ('[1,0.3,0]')");
    assertEquals("[100]", query(migrator.source(), "SELECT id FROM doc WHERE e = '[1,0.3,0]'"));
  }
}
