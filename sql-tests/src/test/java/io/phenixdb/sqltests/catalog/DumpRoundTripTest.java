package io.phenixdb.sqltests.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What pg_dump writes of PhenixDB loads into PostgreSQL, and from there into PhenixDB again. */
@Tag("long")
class DumpRoundTripTest {
  private static final String QUESTIONS =
      """
      CREATE TABLE sale_2026 PARTITION OF sale FOR VALUES FROM ('2026-01-01') TO ('2027-01-01');
      INSERT INTO sale (day, region, buyer) VALUES ('2026-01-01', 'x', 1);
      SELECT tableoid::regclass::text, id FROM sale ORDER BY id;
      SELECT * FROM alike, loud;
      SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1;
      SELECT tgrelid::regclass::text, tgenabled FROM pg_trigger WHERE tgname = 'noted' ORDER BY 1;
      """;

  @TempDir private Path folder;

  @Test
  void partitionsAndExtensionsComeBack() throws Exception {
    String answers = roundTrip("partitions.sql", QUESTIONS);
    assertTrue(answers.contains("sale_2026_pkey") && answers.contains("sale_rest|D"), answers);
  }

  @Test
  void definitionsKeepTheirMeaning() throws Exception {
    assertEquals(
        "6|2|sad|6|1|X!!\n",
        roundTrip(
            "definitions.sql",
            """
            INSERT INTO item (t) VALUES ('x');
            SELECT n, g / 2, f9(1), f8(3), f3(1), f7(id) FROM item;
            """));
  }

  @Test
  void postgresGetsTheSchemaThatTheScriptGivesIt() throws Exception {
    String script = resource("spellings.sql");
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    try (TestPostgres postgres = TestPostgres.start();
        Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0))) {
      String ours = "postgresql://tester@127.0.0.1:" + server.postgresPort();
      String theirs = "postgresql://postgres@127.0.0.1:" + postgres.port();
      psql(theirs + "/postgres", script + "CREATE DATABASE memory; CREATE DATABASE back;");
      psql(ours + "/memory", script + "CREATE DATABASE back;");
      psql(ours + "/back", dump(theirs + "/postgres"));
      for (String name : List.of("/memory", "/back")) {
        psql(theirs + name, dump(ours + name));
        assertEquals(statements(theirs + "/postgres"), statements(theirs + name), name);
      }
      assertEquals(statements(ours + "/memory"), statements(ours + "/back"));
    }
  }

  /** A dump without the random key that psql gets. */
  private String statements(String url) throws Exception {
    return dump(url).replaceAll("\\\\(un)?restrict .*", "");
  }

  private String resource(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/catalog/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * The answers of PostgreSQL to some questions about a dumped schema, which all copies must give
   * too.
   */
  private String roundTrip(String script, String questions) throws Exception {
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    try (TestPostgres postgres = TestPostgres.start();
        Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0))) {
      String ours = "postgresql://tester@127.0.0.1:" + server.postgresPort();
      String theirs = "postgresql://postgres@127.0.0.1:" + postgres.port() + "/postgres";
      psql(ours + "/memory", "CREATE DATABASE back; CREATE DATABASE copy;");
      psql(ours + "/memory", resource(script));
      psql(theirs, dump(ours + "/memory"));
      psql(ours + "/copy", dump(ours + "/memory"));
      psql(ours + "/back", dump(theirs));
      String answers = psql(theirs, questions);
      for (String name : List.of("/memory", "/copy", "/back")) {
        assertEquals(answers, psql(ours + name, questions), name);
      }
      return answers;
    }
  }

  private String dump(String url) throws Exception {
    return run("pg_dump", "--no-owner", url);
  }

  private String psql(String url, String script) throws Exception {
    Path file = Files.writeString(folder.resolve("script.sql"), script);
    return run("psql", "-XAtq", "--set=ON_ERROR_STOP=1", "--file=" + file, url);
  }

  private String run(String program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(TestPostgres.program(program).orElseThrow().toString());
    Path errors = folder.resolve("errors.txt");
    Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), Files.readString(errors));
    return output;
  }
}
