package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The packaged {@code phenix-lean}, with and without its optional libraries. */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class LeanArtifactTest {
  private static final long MAX_BYTES = 37_000_000;

  /** Writes a database for each kind of feature. */
  private static final String WRITTEN =
      """
      jdbc:phenix:shop
      CREATE COLLATION blind (provider = icu, locale = 'und-u-ks-level2', deterministic = false)
      CREATE TABLE term (code TEXT COLLATE blind PRIMARY KEY, n INT)
      INSERT INTO term VALUES ('Oak', 1), ('ash', 2)
      CREATE TABLE link (a TEXT, b TEXT)
      CREATE USER ada PASSWORD 'secret' SUPERUSER
      CREATE TOKEN reader FOR ROLE ada => eyJ.*
      jdbc:phenix:graph
      CREATE COLLATION blind (provider = icu, locale = 'und-u-ks-level2', deterministic = false)
      CREATE TABLE term (code TEXT COLLATE blind PRIMARY KEY)
      CREATE TABLE link (a TEXT, b TEXT)
      INSERT INTO term VALUES ('Oak'), ('Tree')
      INSERT INTO link VALUES ('oak', 'TREE')
      {graph}
      jdbc:phenix:feed
      ALTER SYSTEM SET change_feed = on
      jdbc:phenix:feed
      CREATE TABLE item (id INT PRIMARY KEY)
      INSERT INTO item VALUES (1)
      """;

  private static final String WITHOUT_LIBRARIES =
      """
      jdbc:phenix:shop;user=ada;password=secret => {BOUNCY_CASTLE}
      jdbc:phenix:shop;user=ada;password={token} => {BOUNCY_CASTLE}
      jdbc:phenix:graph => {ICU}
      jdbc:phenix:feed => {CHRONICLE_QUEUE}
      jdbc:phenix:shop
      SELECT code FROM term WHERE n = 1 => Oak
      SELECT n FROM term WHERE code = 'OAK' => {ICU}
      SELECT 'a' < 'B' COLLATE "de-x-icu" => {ICU}
      INSERT INTO term VALUES ('OAK', 3) => {ICU}
      UPDATE term SET code = 'ASH' WHERE n = 1 => {ICU}
      {graph} => {ICU}
      INSERT INTO link VALUES ('oak', 'ash')
      CREATE USER bob PASSWORD 'secret' => {BOUNCY_CASTLE}
      CREATE TOKEN writer FOR ROLE ada => {BOUNCY_CASTLE}
      SELECT GEN_SALT('bf') => {BOUNCY_CASTLE}
      SELECT CRYPT('a', '$2a$04$......................') => {BOUNCY_CASTLE}
      ALTER SYSTEM SET audit = on => {CHRONICLE_QUEUE}
      SELECT COUNT(*) FROM read_parquet('snappy.parquet') => {SNAPPY}
      SELECT SUM(n) FROM read_parquet('lz4.parquet') => {LZ4}
      """;

  private static final String WITH_LIBRARIES =
      """
      jdbc:phenix:shop;user=ada;password={token}
      jdbc:phenix:shop;user=ada;password=secret
      SELECT n FROM term WHERE code = 'OAK' => 1
      SELECT COUNT(*) FROM term => 2
      INSERT INTO term VALUES ('OAK', 3) => 23505 .*
      SELECT CRYPT('a', GEN_SALT('bf', 4)) => \\$2a\\$04\\$.{53}
      SELECT COUNT(*) > 0 FROM (SELECT DISTINCT * FROM read_parquet('snappy.parquet')) => t
      SELECT SUM(n) FROM read_parquet('lz4.parquet') => 4950
      CHECK DATABASE => no rows
      jdbc:phenix:graph
      SELECT * FROM GRAPH_TABLE (g MATCH (x)->(y) COLUMNS (y.code)) => Tree
      jdbc:phenix:feed
      INSERT INTO item VALUES (2)
      SELECT SUM(id) FROM TABLE(CHANGES('item')) => 3
      """;

  private static final String GRAPH =
      "CREATE PROPERTY GRAPH g VERTEX TABLES (term) EDGE TABLES"
          + " (link SOURCE KEY (a) REFERENCES term DESTINATION KEY (b) REFERENCES term)";

  @TempDir private Path folder;

  @Test
  void withItsDependenciesItIsUnder37Megabytes() throws Exception {
    long bytes = 0;
    for (Path jar : Host.libraries("lean")) {
      bytes += Files.size(jar);
    }
    assertTrue(bytes < MAX_BYTES, bytes + " bytes");
  }

  @ParameterizedTest
  @EnumSource
  void anErrorNamesTheVersionThatTheBuildHas(OptionalLibrary library) throws Exception {
    String[] parts = library.coordinates().split(":", -1);
    Path jar =
        Path.of(parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + ".jar");
    assertFalse(Host.libraries("lean").stream().anyMatch(each -> each.endsWith(jar)));
    assertTrue(Host.libraries("lean-with-libraries").stream().anyMatch(each -> each.endsWith(jar)));
    assertTrue(Host.libraries("embedded").stream().anyMatch(each -> each.endsWith(jar)));
  }

  @Test
  void itHasZstandardForWindowsMacOsAndLinux() throws Exception {
    List<String> platforms = new ArrayList<>();
    for (Path library : Host.libraries("lean")) {
      try (ZipFile jar = new ZipFile(library.toFile())) {
        jar.stream()
            .map(entry -> entry.getName().split("/libzstd-jni-", -1))
            .filter(parts -> parts.length == 2)
            .forEach(parts -> platforms.add(parts[0]));
      }
    }
    assertEquals(
        "darwin/aarch64 darwin/x86_64 linux/aarch64 linux/amd64 win/aarch64 win/amd64",
        String.join(" ", platforms.stream().sorted().toList()));
  }

  /** The server's own classes add the demo and no library. */
  @Test
  void itRunsTheTour() throws Exception {
    List<Path> jars = new ArrayList<>(Host.libraries("lean"));
    jars.add(Artifacts.jar("server", "phenix-server"));
    Host host = Host.compile(folder, jars, "host/Tour.java");
    String output =
        String.join("\n", host.run(List.of(), "-cp", host.path(jars), "host.Tour", "db"));
    assertTrue(output.contains(": 0 wrong."), output);
  }

  /** These reach the libraries of which the jar has only a part. */
  @Test
  void onTheModulePathItAnalyzesEachLanguageAndConnectsToAServer() throws Exception {
    Host host = Host.compile(folder, List.of(), "module-info.java", "host/Console.java");
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0))) {
      Dialogue.COMMON_FEATURES
          .then(eachLanguage())
          .then(Dialogue.of(server.jdbcUrl() + "\nSELECT 6 * 7 => 42\nSELECT nothing => 42703 .*"))
          .holdWith(
              host,
              "--module-path",
              host.path(Host.libraries("lean")),
              "--add-modules=ALL-MODULE-PATH,java.se",
              "--module",
              "host/host.Console");
    }
  }

  private static Dialogue eachLanguage() {
    String script =
        """
        CREATE TABLE in_{language} AS SELECT 'Zebras 猫犬 fietsen' AS body
        CREATE FULLTEXT INDEX ON in_{language} (body) WITH (language = '{language}')
        SELECT COUNT(*) FROM in_{language} WHERE MATCH (body) AGAINST ('Zebras') > 0 => 1
        """;
    return Dialogue.of(
        Stream.of(TextLanguage.values())
            .filter(language -> language != TextLanguage.TSVECTOR)
            .map(language -> script.replace("{language}", language.name().toLowerCase(Locale.ROOT)))
            .collect(Collectors.joining()));
  }

  @Test
  void aFeatureNamesItsLibraryAndWorksOnceThatIsAdded() throws Exception {
    Path files =
        Artifacts.ROOT.resolve("executor/src/test/resources/io/phenixdb/executor/database");
    Files.copy(files.resolve("snappy.parquet"), folder.resolve("snappy.parquet"));
    Files.copy(Path.of("src/test/resources/hosts/lz4.parquet"), folder.resolve("lz4.parquet"));
    Host host = Host.compile(folder, List.of(), "host/Console.java");
    String token =
        hold(host, "embedded", dialogue(WRITTEN, "")).stream()
            .filter(line -> line.startsWith("eyJ"))
            .findAny()
            .orElseThrow();
    hold(host, "lean", dialogue(WITHOUT_LIBRARIES, token));
    hold(host, "lean-with-libraries", dialogue(WITH_LIBRARIES, token));
  }

  private static Dialogue dialogue(String script, String token) {
    String text = script.replace("{graph}", GRAPH).replace("{token}", token);
    for (OptionalLibrary library : OptionalLibrary.values()) {
      text =
          text.replace(
              "{" + library + "}",
              "0A000 .*add the dependency " + Pattern.quote(library.coordinates()) + ".*");
    }
    return Dialogue.of(text);
  }

  private static List<String> hold(Host host, String libraries, Dialogue dialogue)
      throws Exception {
    return dialogue.holdWith(
        host,
        "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
        "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
        "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
        "-cp",
        host.path(Host.libraries(libraries)),
        "host.Console");
  }
}
