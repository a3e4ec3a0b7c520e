package io.phenixdb.sqltests.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.tests.script.Databases;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The paths that segments keep as columns give exactly what their documents give. */
class PathColumnsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final int SCALE = Integer.getInteger("phenix.test.scale", 1);
  private static final Pattern SCAN =
      Pattern.compile("(\\d+) bytes, \\d+ blocks read, (\\d+) skip");

  /**
   * Three blocks. The member {@code late} begins in the last, and {@code mixed} changes its type.
   */
  private static final String ITEMS =
      """
      CREATE TABLE item (id INT PRIMARY KEY, doc JSONB, e VECTOR(2));
      INSERT INTO item SELECT n, jsonb_strip_nulls(jsonb_build_object(
          'n', n, 'kind', 'k' || n / 4100, 'price', n * 0.25, 'geo', jsonb_build_object('zip', n % 7),
          'mixed', CASE WHEN n <= 4096 THEN to_jsonb(n) ELSE to_jsonb('t' || n) END,
          'late', CASE WHEN n > 8192 THEN n END, 'text', repeat(md5(n::text), 10))),
        ARRAY[n, 1]::vector(2) FROM generate_series(1, 9000) AS n;
      ALTER TABLE item SET TIER WARM\
      """;

  private static final long DOCUMENT_BYTES = 9000 * 320;

  @TempDir Path folder;

  @Test
  void queriesOfPathsReadNoDocumentsAndSkipBlocks() throws SQLException, IOException {
    try (Connection engine = DriverManager.getConnection(encrypted())) {
      run(engine, ITEMS.split(";"));
    }
    try (Connection engine = DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db"))) {
      for (String tier : List.of("WARM", "COLD")) {
        run(engine, "ALTER TABLE item SET TIER " + tier);
        assertPaths(engine, "doc ->> 'kind' = 'k2'", 801, 2);
        assertPaths(engine, "doc ->> 'n' = '5000'", 1, 2);
        assertPaths(engine, "(doc ->> 'n')::int BETWEEN 4096 AND 4097", 2, 1);
        assertPaths(engine, "(doc ->> 'price')::numeric > 1024", 4904, 1);
        assertPaths(engine, "(doc -> 'price')::float8 <= 1", 4, 2);
        assertPaths(engine, "doc @> '{\"kind\": \"k0\", \"geo\": {\"zip\": 3}}'", 586, 1);
        assertPaths(engine, "doc #>> '{geo,zip}' IN ('1', '2')", 2572, 0);
        assertPaths(engine, "doc @@ '$.mixed == \"t5000\"'", 1, 0);
        assertPaths(engine, "id >= 8193 AND jsonb_exists(doc, 'late')", 808, 2);
        assertTrue(scan(engine, "SELECT id FROM item WHERE doc ->> 'text' = ''")[0] > 9000 * 16);
        assertEquals(List.of(), rows(engine, "CHECK DATABASE"));
      }
    }
  }

  private static void assertPaths(Connection engine, String condition, int rows, int skipped)
      throws SQLException {
    String query = "SELECT doc ->> 'kind' FROM item WHERE " + condition;
    assertEquals(rows, rows(engine, query).size(), condition);
    long[] scan = scan(engine, query);
    assertTrue(scan[0] < 9000 * 4, () -> condition + " reads " + scan[0] + " bytes");
    assertTrue(scan[1] >= skipped, () -> condition + " skips " + scan[1] + " blocks");
  }

  @Test
  void joinsSearchesAndPoliciesReadPathsToo() throws Exception {
    try (Databases database = Databases.open(Databases.Way.EMBEDDED, "paths");
        Connection engine = database.connect()) {
      run(engine, ITEMS.split(";"));
      run(
          engine,
          "CREATE ROLE reader",
          "GRANT SELECT ON item TO reader",
          "ALTER TABLE item ENABLE ROW LEVEL SECURITY",
          "CREATE POLICY few ON item USING (doc ->> 'kind' = 'k0' AND (doc ->> 'n')::int < 4)");
      assertReadsPaths(
          engine,
          "SELECT b.doc ->> 'price' FROM item a JOIN item b ON (a.doc ->> 'n')::int + 1 = (b.doc ->> 'n')::int"
              + " WHERE a.doc @> '{\"n\": 5}'",
          "1.50");
      assertReadsPaths(
          engine,
          "SELECT id FROM item WHERE doc ->> 'kind' = 'k1' ORDER BY e <-> '[0,1]' LIMIT 1",
          "4100");
      // The candidates of these searches are in two blocks and in the delta.
      run(engine, "CREATE VECTOR INDEX ON item (e)", "UPDATE item SET e = e WHERE id = 4098");
      String search = "SELECT id FROM item WHERE %s ORDER BY e <-> '[4096.4,1]' LIMIT 3";
      assertEquals(
          List.of("4094", "4096", "4098"),
          rows(engine, search.formatted("(doc ->> 'n')::int % 2 = 0")));
      assertEquals(
          List.of("4095", "4097", "4099"),
          rows(engine, search.formatted("(doc ->> 'price')::numeric % 0.5 > 0")));
      assertEquals(
          List.of("4097", "4098", "4099"), rows(engine, search.formatted("doc ->> 'mixed' > 'a'")));
      run(engine, "SET ROLE reader");
      assertEquals(List.of("6"), rows(engine, "SELECT sum((doc ->> 'mixed')::int) FROM item"));
    }
  }

  private static void assertReadsPaths(Connection engine, String query, String answer)
      throws SQLException {
    assertEquals(List.of(answer), rows(engine, query));
    long bytes = scan(engine, query)[0];
    assertTrue(bytes > 0 && bytes < DOCUMENT_BYTES / 20, query + " reads " + bytes + " bytes");
  }

  /** A filter that is repeated uses the dictionary of members, and then the cache. */
  @Test
  void searchesOfAnIndexFindTheRowsThatAScanFinds() throws Exception {
    SplittableRandom random = new SplittableRandom(SEED);
    RandomDocuments documents = new RandomDocuments(random, true);
    try (Databases database = Databases.open(Databases.Way.EMBEDDED, "searched");
        Connection engine = database.connect()) {
      for (int round = 0; round < 2 * SCALE; round++) {
        run(engine, "DROP TABLE IF EXISTS t", "CREATE TABLE t (id INT, doc JSONB, e VECTOR(2))");
        documents.changeKinds();
        for (int part = 0; part < 4; part++) {
          run(
              engine,
              "CHECKPOINT",
              "ALTER TABLE t SET TIER WARM",
              IntStream.range(60 * part, 60 * part + 60)
                  .mapToObj(
                      id -> "(%d, %s, '[%d,0]')".formatted(id, documents.document(), id * 7 % 240))
                  .collect(Collectors.joining(",", "INSERT INTO t VALUES ", "")));
        }
        run(engine, "CREATE VECTOR INDEX ON t (e)");
        for (int i = 0; i < 12; i++) {
          String test = documents.test();
          String query =
              "SELECT id FROM t WHERE %s ORDER BY e <-> '[-1,0]' LIMIT 8".formatted(test);
          String whole = test.replaceAll("\\bdoc\\b", "(doc::text::jsonb)");
          List<String> expected =
              rows(engine, "SELECT id FROM t WHERE " + whole + " ORDER BY id * 7 % 240 LIMIT 8");
          for (int again = 0; again < 3; again++) {
            assertEquals(expected, rows(engine, query), "seed " + SEED + ": " + query);
          }
        }
      }
    }
  }

  @Test
  void erasureRemovesTheCopiesOfValues() throws SQLException, IOException {
    try (Connection engine = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      run(
          engine,
          "CREATE TABLE t (id INT, doc JSONB)",
          "INSERT INTO t VALUES (1, '{\"a\": \"se\\\"cret\"}'), (2, '{\"a\": \"x\"}')",
          "CHECKPOINT");
      assertTrue(hasSegmentWith("se\"cret"), "only the path has it without its escape");
      run(engine, "DELETE FROM t WHERE id = 1", "VACUUM FULL t");
      assertFalse(hasSegmentWith("cret"));
    }
  }

  private boolean hasSegmentWith(String text) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void randomQueriesGiveWhatWholeDocumentsGive() throws Exception {
    try (Databases database = Databases.open(Databases.Way.EMBEDDED, "shredded");
        Databases other = Databases.open(Databases.Way.EMBEDDED, "whole");
        Connection engine = database.connect();
        Connection oracle = other.connect()) {
      new Model(engine, oracle, false, SEED).run(4 * SCALE);
    }
  }

  @Test
  @Tag("long")
  void randomQueriesGiveWhatPostgresGives() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
        Connection oracle = DriverManager.getConnection(server.createDatabase("paths"));
        Connection inFiles = DriverManager.getConnection(encrypted());
        Databases sharded = Databases.open(Databases.Way.SHARDED, "paths");
        Connection onShards = sharded.connect()) {
      run(inFiles, "SET verification = on");
      new Model(inFiles, oracle, true, SEED).run(4 * SCALE);
      run(oracle, "DROP TABLE t");
      new Model(onShards, oracle, true, SEED + 1).run(2 * SCALE);
    }
  }

  /** The URL of a new encrypted database. */
  private String encrypted() throws IOException {
    Path key =
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    Path directory = Files.createDirectory(folder.resolve("db"));
    Files.writeString(
        directory.resolve("settings.properties"),
        "encryption_key = " + key.toString().replace('\\', '/'));
    return "jdbc:phenix:" + directory;
  }

  /** Two databases with the same table, whose rows come in parts of different kinds. */
  private static final class Model {
    private static final int QUERIES = 60;

    private final Connection engine;
    private final Connection oracle;
    private final boolean isPostgres;
    private final long seed;
    private final SplittableRandom random;
    private final RandomDocuments documents;
    private int nextId;
    private int skippedBlocks;

    Model(Connection engine, Connection oracle, boolean isPostgres, long seed) {
      this.engine = engine;
      this.oracle = oracle;
      this.isPostgres = isPostgres;
      this.seed = seed;
      this.random = new SplittableRandom(seed);
      this.documents = new RandomDocuments(random, !isPostgres);
    }

    void run(int parts) throws SQLException {
      both("CREATE TABLE t (id INT PRIMARY KEY, part INT, doc JSONB)");
      for (int part = 0; part < parts; part++) {
        insert(part);
        String tier = random.nextInt(3) == 0 ? "COLD" : "WARM";
        PathColumnsTest.run(engine, "ALTER TABLE t SET TIER " + tier + " WHERE part = " + part);
        both("BEGIN");
        change(part);
        for (int i = 0; i < QUERIES; i++) {
          if (i == QUERIES / 4) {
            both("COMMIT");
          }
          compare(part, i < QUERIES / 4);
        }
        both("DELETE FROM t WHERE part < " + (part - 2));
      }
      assertTrue(skippedBlocks > 0, "paths have skipped blocks");
    }

    private void insert(int part) throws SQLException {
      documents.changeKinds();
      both(
          Stream.generate(() -> "(%d, %d, %s)".formatted(nextId++, part, documents.document()))
              .limit(random.nextBoolean() ? random.nextInt(1, 20) : random.nextInt(100, 400))
              .collect(Collectors.joining(",", "INSERT INTO t VALUES ", "")));
    }

    private void change(int part) throws SQLException {
      String some = " WHERE id % 5 = 0 AND " + documents.test();
      switch (random.nextInt(6)) {
        case 0 -> both("UPDATE t SET doc = " + documents.document() + some);
        case 1 -> both("UPDATE t SET part = part" + some);
        case 2 -> both("DELETE FROM t" + some);
        case 3 -> both("ALTER TABLE t ALTER COLUMN doc TYPE JSONB USING doc || '{\"b\": 5}'");
        case 4 -> insert(part);
        default -> {}
      }
    }

    private void compare(int part, boolean inTransaction) throws SQLException {
      String rows = "part = " + part + (random.nextInt(4) == 0 ? " AND id % 11 = 0" : "");
      String query =
          switch (random.nextInt(8)) {
            case 0, 1 -> "SELECT id, %s FROM t WHERE %s".formatted(documents.value(), rows);
            case 2 -> "SELECT id, doc FROM t WHERE %s AND %s".formatted(rows, documents.test());
            case 3 -> "SELECT id, %s FROM t WHERE %s".formatted(documents.test(), documents.test());
            case 4 ->
                "SELECT u.id, %s FROM (SELECT id + 3 AS id FROM t) u LEFT JOIN t ON t.id + 0 = u.id"
                    .formatted(documents.test());
            default -> "SELECT id FROM t WHERE %s AND (%s)".formatted(rows, documents.condition());
          };
      String whole = isPostgres ? query : query.replaceAll("\\bdoc\\b", "(doc::text::jsonb)");
      assertEquals(
          outcome(oracle, whole, inTransaction),
          outcome(engine, query, inTransaction),
          "seed " + seed + ": " + query);
      if (skippedBlocks == 0) {
        skippedBlocks += (int) scan(engine, "SELECT id FROM t WHERE " + documents.test())[1];
      }
    }

    /** The rows, or the class of the error: which row fails first is open. */
    private static List<String> outcome(Connection connection, String query, boolean inTransaction)
        throws SQLException {
      if (inTransaction) {
        PathColumnsTest.run(connection, "SAVEPOINT s");
      }
      try {
        return rows(connection, query);
      } catch (SQLException e) {
        if (!e.getSQLState().startsWith("22")) {
          throw new SQLException(query, e);
        }
        if (inTransaction) {
          PathColumnsTest.run(connection, "ROLLBACK TO s");
        }
        return List.of("a data exception");
      }
    }

    private void both(String sql) throws SQLException {
      PathColumnsTest.run(engine, sql);
      PathColumnsTest.run(oracle, sql);
    }
  }

  /** The bytes that the scans of a query read, and the blocks that they skip. */
  private static long[] scan(Connection engine, String query) throws SQLException {
    Matcher scans = SCAN.matcher(String.join("\n", rows(engine, "EXPLAIN ANALYZE " + query)));
    long[] sums = new long[2];
    while (scans.find()) {
      sums[0] += Long.parseLong(scans.group(1));
      sums[1] += Long.parseLong(scans.group(2));
    }
    return sums;
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The sorted rows. Drivers spell Booleans and floating-point numbers differently. */
  static List<String> rows(Connection connection, String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          values.add(value instanceof BigDecimal number ? number.toPlainString() : "" + value);
        }
        rows.add(String.join("|", values));
      }
    }
    Collections.sort(rows);
    return rows;
  }
}
