package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL 18 and PhenixDB send the same messages for the same statements. */
@Tag("long")
class StreamComparisonTest {
  @TempDir Path folder;

  private static final String[] SETUP = {
    "CREATE EXTENSION IF NOT EXISTS vector",
    "CREATE TYPE mood AS ENUM ('sad', 'glad')",
    "CREATE TYPE pair AS (a INT, b TEXT)",
    "CREATE DOMAIN positive AS INT CHECK (VALUE > 0)",
    "CREATE TABLE item (id INT PRIMARY KEY, code VARCHAR(9) NOT NULL UNIQUE, note TEXT, twice INT GENERATED ALWAYS AS (2 * id) STORED)",
    "CREATE TABLE part (id INT PRIMARY KEY, item INT REFERENCES item ON DELETE CASCADE)",
    "CREATE TABLE log (n INT PRIMARY KEY)",
    "CREATE TABLE private (n INT)",
    """
    CREATE TABLE typed (id INT PRIMARY KEY, a SMALLINT, b BIGINT, c NUMERIC(9, 3), d NUMERIC, e REAL, f FLOAT8,
      g BOOLEAN, h CHAR(4), i VARCHAR, j BYTEA, k DATE, l TIME, m TIMESTAMP(3), n TIMESTAMPTZ, o INTERVAL,
      p UUID, q JSON, r JSONB, s INT[], t TEXT[], u VECTOR(3), v HALFVEC(2), w mood, x pair, y positive,
      z INET, aa INT4RANGE, ab BIT(3), ac TSVECTOR, ad POINT, ae MONEY, af XML, ag TIMETZ, ah mood[],
      ai SPARSEVEC(4), aj OID)\
    """,
    "CREATE PUBLICATION most FOR TABLE item, part, typed",
    "CREATE PUBLICATION archive FOR TABLE log WITH (publish = 'insert')",
    "SELECT pg_create_logical_replication_slot('s', 'pgoutput')"
  };

  private static final String[] CHANGES = {
    "INSERT INTO item VALUES (1, 'a', NULL), (2, 'b', 'é \"x\"'), (3, 'c', '')",
    "INSERT INTO private VALUES (1)",
    "UPDATE item SET note = 'n' WHERE id = 1; INSERT INTO part VALUES (1, 2)",
    "BEGIN; INSERT INTO item VALUES (9, 'z'); ROLLBACK",
    "BEGIN; SAVEPOINT s; TRUNCATE part; ROLLBACK TO s; INSERT INTO part VALUES (2, 1); COMMIT",
    "DELETE FROM item WHERE id = 2",
    "INSERT INTO log VALUES (1), (2)",
    "UPDATE log SET n = n WHERE n = 1",
    "DELETE FROM log WHERE n = 1",
    "TRUNCATE log",
    "ALTER TABLE item ADD COLUMN price INT DEFAULT 5",
    "UPDATE item SET note = 'priced' WHERE id = 3",
    "ALTER TABLE item DROP COLUMN twice",
    "ALTER TABLE item REPLICA IDENTITY FULL",
    "UPDATE item SET note = NULL WHERE id = 1",
    "DELETE FROM item WHERE id = 3",
    "ALTER TABLE item REPLICA IDENTITY USING INDEX item_code_key",
    "ALTER TABLE item RENAME TO article",
    "ALTER TABLE article RENAME COLUMN note TO remark",
    "INSERT INTO article VALUES (4, 'd')",
    "DELETE FROM article WHERE id = 4",
    "TRUNCATE article CASCADE; INSERT INTO article VALUES (5, 'e')",
    "TRUNCATE part",
    "ALTER PUBLICATION most DROP TABLE part",
    "INSERT INTO part VALUES (7, 5)",
    "ALTER PUBLICATION archive ADD TABLE private",
    "ALTER TABLE private REPLICA IDENTITY FULL",
    "INSERT INTO private VALUES (2)",
    "DROP TABLE private",
    """
    INSERT INTO typed VALUES (1, -3, 9007199254740993, 1.5, 'NaN', 0.1, 1e300, TRUE, 'ab', 'x', '\\x00ff',
      '2020-02-29', '12:34:56.789', '2020-01-01 01:02:03.456', '2020-06-01 12:00:00+02', '1 year 2 days 03:00',
      'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{"b": 1,  "a": 2}', '{"b": 1, "a": [true]}', '{1,NULL}',
      '{"a b",c}', '[1,0.5,-2]', '[1,2]', 'glad', '(1,"x y")', 4, '10.0.0.1/8', '[1,5)', '101', 'a:1 b:2',
      '(1,2)', 12.5, '<a/>', '12:00+03', '{sad,glad}', '{2:1.5}/4', 77)\
    """,
    "INSERT INTO typed (id, k, n) VALUES (2, 'infinity', '-infinity')",
    "ALTER TYPE mood RENAME VALUE 'glad' TO 'happy'",
    "ALTER TABLE typed REPLICA IDENTITY FULL",
    "UPDATE typed SET a = 4 WHERE id = 1"
  };

  /** PostgreSQL repeats the descriptions of tables whenever its caches were emptied. */
  private static List<String> stream(Endpoint database) throws SQLException {
    database.run(SETUP);
    database.run(CHANGES);
    try (SlotClient client = new SlotClient(database, "s", 0, "most, archive")) {
      Set<String> described = new HashSet<>();
      return client.read().stream()
          .filter(line -> !line.matches("(RELATION|TYPE) .*") || described.add(line))
          .toList();
    }
  }

  private static List<String> dump(int port, String database) throws Exception {
    Path program = TestPostgres.version18().orElseThrow().resolve("pg_dump");
    Process dump =
        new ProcessBuilder(
                program.toString(),
                "-h",
                "127.0.0.1",
                "-p",
                Integer.toString(port),
                "-U",
                "postgres",
                "-s",
                database)
            .redirectErrorStream(true)
            .start();
    List<String> lines = dump.inputReader().lines().toList();
    assertEquals(0, dump.waitFor(), lines.toString());
    return lines.stream()
        .filter(line -> line.matches("(CREATE|ALTER) (PUBLICATION|.* REPLICA IDENTITY) .*"))
        .toList();
  }

  @Test
  void theDecodedStreamsAndTheDumpsAreEqual() throws Exception {
    try (TestPostgres postgres = SubscriptionTest.startSubscriber();
        LocalServer server = LocalServer.start(folder, true)) {
      List<String> expected = stream(new Endpoint(postgres.url("postgres")));
      assertTrue(expected.contains("TRUNCATE article part"));
      assertEquals(String.join("\n", expected), String.join("\n", stream(server.endpoint())));
      assertEquals(dump(postgres.port(), "postgres"), dump(server.server().postgresPort(), "shop"));
    }
  }
}
