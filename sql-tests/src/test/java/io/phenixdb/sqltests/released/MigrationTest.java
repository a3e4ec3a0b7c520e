package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.FourthReleaseDataTest.restored;
import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The definitions that release a6149935 stored by {@code released/definitions-a6149935.sql} give
 * the answers that this release gave itself, before and after new rows.
 */
@Tag("long")
@Tag("required")
class MigrationTest {
  private static final String INDEX_WARNING =
      "warning: an index over an expression of table main.%s serves only queries that have its new text %s";

  private static final String DOUBT =
      "warning: view main.doubted_%s may give other results, because it has %s";

  @TempDir Path folder;
  private Path directory;

  /** Lines of the form {@code statement => answer}: first those that only read, then all. */
  private List<String> reads;

  private List<String> all;

  @BeforeEach
  void unzip() throws IOException {
    directory = unzipped("definitions-a6149935.zip", folder).resolve("database");
    List<String> lines = answers("definitions");
    reads = lines.stream().takeWhile(line -> !line.isEmpty()).toList();
    all = lines.stream().filter(line -> !line.isEmpty()).toList();
  }

  private static List<String> answers(String fixture) throws IOException {
    try (InputStream answers =
        requireNonNull(
            MigrationTest.class.getResourceAsStream(
                "/released/" + fixture + "-a6149935-answers.txt"))) {
      return new String(answers.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static void assertAnswers(Object location, List<String> lines) throws SQLException {
    List<String> actual = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + location);
        Statement statement = connection.createStatement()) {
      for (String line : lines) {
        String sql = line.substring(0, line.indexOf(" => "));
        actual.add(sql + " => " + outcome(statement, sql));
      }
    }
    assertEquals(List.of(), actual.stream().filter(line -> !lines.contains(line)).toList());
    assertEquals(lines, actual);
  }

  private static String outcome(Statement statement, String sql) {
    try {
      if (sql.startsWith("SELECT") || sql.startsWith("CHECK")) {
        return answer(statement, sql);
      }
      statement.execute(sql);
      return "done";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static int storedMigration(Path database) {
    try (StorageEngine engine = DatabaseFiles.open(forReading(database).storage())) {
      return engine.catalog().migration();
    }
  }

  private static DatabaseOptions forReading(Path database) {
    DatabaseOptions defaults = DatabaseOptions.at(database);
    return new DatabaseOptions(defaults.storage().forReading(), defaults.memoryBytes());
  }

  private static Map<Path, byte[]> files(Path root) throws IOException {
    Map<Path, byte[]> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(file), Files.readAllBytes(file));
      }
    }
    return files;
  }

  private static List<String> contents(Path root) throws IOException {
    return files(root).entrySet().stream()
        .map(file -> file.getKey() + HexFormat.of().formatHex(file.getValue()))
        .toList();
  }

  private static List<String> warnings(Path directory) {
    try (EmbeddedDatabase database =
        (EmbeddedDatabase) EmbeddedDatabase.open(forReading(directory))) {
      return database.pendingMigrations().stream()
          .filter(line -> line.startsWith("warning"))
          .toList();
    }
  }

  @Test
  void aDirectoryIsMigratedOnce() throws Exception {
    assertEquals(1, storedMigration(directory));
    assertAnswers(directory, reads);
    assertEquals(Catalog.LAST_MIGRATION, storedMigration(directory));
    assertAnswers(directory, List.of("CHECK DATABASE => "));
    assertAnswers(directory, all);
  }

  /** The answers are those that release a6149935 gave for {@code released/forms-a6149935.sql}. */
  @Test
  void formsThatPostgresLacksAreSpelledOut() throws Exception {
    Path forms = unzipped("forms-a6149935.zip", Files.createDirectory(folder.resolve("forms")));
    String values = "SELECT string_agg(v::text, ' ' ORDER BY v::text) FROM ";
    assertAnswers(
        forms.resolve("database"),
        List.of(
            "SELECT sum(column1 * column2) FROM unnamed => 16",
            values + "above => 2 4",
            values + "nested => 10 13",
            values + "unfit => 2026-04-01100.0 nevernone",
            values + "summed => 1 2 total",
            values + "dotted => 2",
            values + "keyed => {\"(1,2)\": 3} {\"(2,2)\": 3}",
            values + "rounded => 100abc 3abc",
            values + "bounded => 1 1",
            "INSERT INTO note (id, body) VALUES (3, 'éok so') => done",
            "SELECT marked || day FROM note WHERE id = 3 => é|ok| |so|2026-03-05",
            "INSERT INTO note (id, body) VALUES (4, 'token') => 23514"));
  }

  /** The answers are those that release a6149935 gave for {@code released/types-a6149935.sql}. */
  @Test
  void ordinalitiesAndMixedColumnsKeepTheirTypes() throws Exception {
    Path types =
        unzipped("types-a6149935.zip", Files.createDirectory(folder.resolve("types")))
            .resolve("database");
    assertEquals(
        List.of(), warnings(types).stream().filter(line -> line.contains(" view ")).toList());
    String values = "SELECT string_agg(v::text, ' ' ORDER BY v::text) FROM ";
    assertAnswers(
        types,
        List.of(
            values + "halved => 1",
            values + "bare => 2",
            values + "named => 8",
            values + "starred => 1 1 2",
            values + "series => integer3 integer4",
            values + "members => integera",
            values + "beside => bigint",
            values + "single => bigint",
            values + "documents => integer",
            values + "mixed => 10 2026-04-01 9 x",
            values + "doubles => 100.0 2.5 9 x",
            values + "least_one => 9 9 x",
            values + "rest => 10",
            values + "listed => 9",
            values + "grouped => 0 2 4 8",
            values + "counted => 1 1 x",
            "SELECT DISTINCT pg_typeof(v) FROM starred => integer",
            "SELECT n FROM tally() => 2",
            "SELECT widened()::text => 42804",
            "SELECT prosrc FROM pg_proc WHERE proname = 'one' => BEGIN RETURN 1; END"));
  }

  /** The answers are those that release a6149935 gave for {@code released/values-a6149935.sql}. */
  @Test
  void conversionsKeepTheirValuesInAnyDateStyle() throws Exception {
    Path values =
        unzipped("values-a6149935.zip", Files.createDirectory(folder.resolve("values")))
            .resolve("database");
    assertEquals(List.of(), warnings(values));
    List<String> lines = new ArrayList<>(List.of("SET datestyle = 'German' => done"));
    lines.addAll(answers("values"));
    lines.add("UPDATE span SET s = s || ' ' => done");
    lines.addAll(answers("values").stream().filter(line -> line.contains("v_span")).toList());
    assertAnswers(values, lines);
  }

  /**
   * The answers are those that release a6149935 gave for {@code released/spellings-a6149935.sql}.
   */
  @Test
  void patternsSetsAndRowsKeepTheirValues() throws Exception {
    Path root = unzipped("spellings-a6149935.zip", Files.createDirectory(folder.resolve("more")));
    assertEquals(
        List.of(INDEX_WARNING.formatted("note", "SUBSTRING(body, '(a|ab)(c|bcd)(?i:)')")),
        warnings(root.resolve("database")));
    List<String> lines = new ArrayList<>(List.of("SET datestyle = 'German' => done"));
    lines.addAll(answers("spellings"));
    lines.add("SELECT v FROM doubted_lateral => 1.500");
    lines.add("CHECK DATABASE => ");
    assertAnswers(root.resolve("database"), lines);
  }

  /** The answers are those that release a6149935 gave for {@code released/fixes-a6149935.sql}. */
  @Test
  void correctedFunctionsKeepTheirValuesOrAreReported() throws Exception {
    Path fixes =
        unzipped("fixes-a6149935.zip", Files.createDirectory(folder.resolve("fixes")))
            .resolve("database");
    assertEquals(
        List.of(
            INDEX_WARNING.formatted("page", "length(to_tsvector('simple_whole_words', body))"),
            INDEX_WARNING.formatted(
                "page", "setweight(to_tsvector('simple_whole_words', body), 'A')"),
            "warning: an index over an expression of table main.tally serves no query, because its"
                + " expression now has the type NUMERIC",
            "warning: main.money has the name of a built-in object",
            DOUBT.formatted("faults", "OVERLAY, which replaced bytes above 127"),
            DOUBT.formatted("faults", "a RANGE frame, whose offset was rounded or taken as hours"),
            DOUBT.formatted(
                "faults", "a computed time zone, which could be one of Java's three-letter names"),
            DOUBT.formatted("forms", "FORMAT_TYPE, which gave ??? for the OID 0"),
            DOUBT.formatted("forms", "JSON_QUERY, which took an object for an array"),
            DOUBT.formatted("forms", "JSON_VALUE, which gave a JSON string without its quotes"),
            DOUBT.formatted("forms", "PG_TYPEOF, which could give text[] for an array of VARCHAR"),
            DOUBT.formatted(
                "forms", "SUBSTRING with SIMILAR, which took the first of several matches"),
            DOUBT.formatted("forms", "_pg_expandarray, which gave 0 for NULL"),
            DOUBT.formatted(
                "forms", "a record from JSON, whose arrays could have elements of unequal lengths"),
            DOUBT.formatted(
                "forms", "a regular expression, in which a bound with a leading zero was text"),
            DOUBT.formatted("forms", "an average of intervals, which was rounded down"),
            DOUBT.formatted(
                "match", "MATCH, which now also finds the parts of a word with an apostrophe"),
            DOUBT.formatted(
                "user", "the name of the user, which was empty in a session without one"),
            "warning: view main.v_formats may give other results, because it has a date format,"
                + " which could cut a number short or ignore a field"),
        warnings(fixes).stream().sorted().toList());
    assertAnswers(fixes, answers("fixes"));
    assertAnswers(fixes, List.of("CHECK DATABASE => "));
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + fixes);
        Statement statement = connection.createStatement()) {
      String plan = answer(statement, "EXPLAIN SELECT * FROM v_found");
      assertTrue(plan.contains("page_body"), plan);
    }
  }

  @Test
  void aBackupIsMigratedAfterItsRestore() throws Exception {
    assertAnswers(restored(folder), all);
  }

  @Test
  void translatedDefinitionsFollowRenamesAndMoveToShards() throws Exception {
    assertAnswers(
        directory,
        List.of(
            "ALTER TABLE item RENAME f TO g => done",
            "ALTER TABLE stock RENAME n TO m => done",
            "ALTER TABLE stock RENAME m TO n => done",
            "ALTER DATABASE ADD SHARDS 2 => done"));
    assertAnswers(directory, all);
  }

  @Test
  void theLeaderOfAClusterCommitsTheMigrations() throws Exception {
    List<Node> nodes = List.of(new Node("n1", "127.0.0.1", LocalCluster.freePorts(1).getFirst()));
    SharedLog log =
        ClusterProvider.joinCluster(new ClusterOptions(directory, "n1", nodes, null, 500));
    try (Database database =
        EmbeddedDatabase.open(
            new DatabaseOptions(StorageOptions.at(directory).sharedBy(log), 64 << 20))) {
      while (database.engine().catalog().stored().migration() < Catalog.LAST_MIGRATION) {
        Thread.yield();
      }
    }
    assertAnswers(directory + ";readOnly=true", reads);
  }

  @Test
  void aDumpedIndexIsRefusedIfItsKeysWouldChange() throws Exception {
    String create = "CREATE /* phenixdb: standard */ INDEX ON item ";
    assertAnswers(
        directory, List.of(create + "((n + 1)) => done", create + "((round(n) / 2)) => 0A000"));
  }

  @Test
  void theClockOfAnOldDefinitionIsThatOfTheStatement() throws Exception {
    assertAnswers(
        directory,
        List.of(
            "BEGIN => done",
            "SELECT count(*) FROM (SELECT pg_sleep(0.002)) AS pause => 1",
            "SELECT v, now() = statement_timestamp() FROM v_clock => true|false",
            "COMMIT => done"));
  }

  @Test
  void aReadOnlyDirectoryIsMigratedInMemory() throws Exception {
    List<String> before = contents(directory);
    assertAnswers(directory + ";readOnly=true", reads);
    try (EmbeddedDatabase database =
        (EmbeddedDatabase) EmbeddedDatabase.open(forReading(directory))) {
      List<String> lines = database.pendingMigrations();
      assertTrue(
          lines.contains(
              "will change: the generated column shown of table main.stock: f becomes standard_text(f)"),
          lines::toString);
      assertEquals(
          List.of(
              "warning: an index over an expression of table main.cost",
              "warning: an index over an expression of table main.stock",
              "warning: function main.fire",
              "warning: function main.label"),
          lines.stream()
              .filter(line -> line.startsWith("warning"))
              .map(line ->
                  line.replaceFirst(" (has a body that is not translated|serves only).*", ""))
              .distinct()
              .sorted()
              .toList());
    }
    assertEquals(before, contents(directory));
  }

  /** This is what an upgraded leader does while other nodes still run the old release. */
  @Test
  void changesOfACatalogThatIsMigratedInMemoryAreStoredInItsOldTerms() {
    try (EmbeddedDatabase database =
        (EmbeddedDatabase) EmbeddedDatabase.open(forReading(directory))) {
      Catalog shown = database.engine().catalog();
      assertNotEquals(shown.tables(), shown.stored().tables());
      for (long id : StoredTexts.owners(shown)) {
        assertEquals(
            StoredTexts.definitions(shown.stored(), id),
            StoredTexts.definitions(shown, id).stream().map(shown::storable).toList());
      }
      Binding stored =
          ((CatalogChange.Bind)
                  shown.storable(new CatalogChange.Bind(List.of(new Binding(1, "1", List.of())))))
              .bindings()
              .getFirst();
      assertEquals(Dialect.POSTGRESQL, stored.dialect());
      assertTrue(stored.uses(Reference.toBuiltIn("$own_forms")));
    }
  }

  /** A kill leaves a prefix of what the migration has written to the preallocated log. */
  @Test
  void aKillDuringTheMigrationLeavesAllOrNothing() throws Exception {
    Map<Path, byte[]> before = files(directory);
    Map<Path, byte[]> after;
    try (Connection _ = DriverManager.getConnection("jdbc:phenix:" + directory)) {
      after = files(directory);
    }
    Path log =
        after.keySet().stream()
            .filter(file -> file.startsWith("wal"))
            .filter(file -> !Arrays.equals(before.get(file), after.get(file)))
            .reduce((_, last) -> last)
            .orElseThrow();
    byte[] written = requireNonNull(after.get(log));
    int start = Math.max(0, Arrays.mismatch(before.getOrDefault(log, new byte[0]), written));
    int end = written.length;
    while (written[end - 1] == 0) {
      end--;
    }
    List<Integer> migrations = new ArrayList<>();
    for (int length : new int[] {start + 64, (start + end) / 2, end - 64, written.length}) {
      Path killed = folder.resolve("killed-" + length);
      for (Map.Entry<Path, byte[]> file : after.entrySet()) {
        Path copy = killed.resolve(file.getKey());
        Files.createDirectories(requireNonNull(copy.getParent()));
        Files.write(
            copy,
            file.getKey().equals(log)
                ? Arrays.copyOf(Arrays.copyOf(written, length), written.length)
                : file.getValue());
      }
      migrations.add(storedMigration(killed));
      assertAnswers(killed, all);
    }
    assertEquals(List.of(1, 1, 1, Catalog.LAST_MIGRATION), migrations);
  }
}
