package io.phenixdb.sqltests.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.engine.TwoPhaseCommit;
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
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the whole catalog with that of PostgreSQL 15, the version that the server reports: every
 * column of every system relation, the system functions, and every setting.
 *
 * <p>Each difference must match a line of one of two lists, and each line must match a difference.
 * All differences are written to {@code target/catalog-differences.txt}.
 */
@Tag("long")
class CatalogComparisonTest {
  private static final List<String> LISTS = List.of("harmless.txt", "known-differences.txt");
  private static final int MAX_REPORTED = 40;
  private static final String HANDLER =
      "CREATE EXTENSION postgres_fdw SCHEMA pg_catalog; CREATE FOREIGN DATA WRAPPER jdbc HANDLER postgres_fdw_handler";
  private static final List<Visit> VISITS =
      List.of(
          new Visit("memory", "tester"),
          new Visit("second", "tester"),
          new Visit("memory", "reader"));

  private record Visit(String database, String user) {}

  @Test
  void eachAnswerIsEqualOrListed() throws Exception {
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    Differences differences = new Differences();
    Reference reference;
    try (TestPostgres postgres =
            TestPostgres.startWith("max_prepared_transactions=" + TwoPhaseCommit.MAX_PREPARED);
        Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0))) {
      try (Connection first = DriverManager.getConnection(postgres.url("postgres"))) {
        assumeTrue(first.getMetaData().getDatabaseMajorVersion() == 15, "needs PostgreSQL 15");
        run(first, "CREATE USER tester SUPERUSER;\nCREATE DATABASE memory OWNER tester");
      }
      try (Connection first = connect(server.postgresPort(), "memory", "tester")) {
        run(first, "CREATE USER tester SUPERUSER PASSWORD 'tester'");
      }
      try (Connection first = connect(postgres.port(), "memory", "tester")) {
        run(first, "ALTER ROLE postgres RENAME TO phenix");
        reference = Reference.read(first);
      }
      // PostgreSQL asks the handler of a wrapper whether its tables are updatable.
      build(
          postgres.port(),
          resource("schema.sql").replace("CREATE FOREIGN DATA WRAPPER jdbc", HANDLER));
      build(server.postgresPort(), resource("schema.sql"));
      FunctionCalls functions;
      try (Connection ours = connect(server.postgresPort(), "memory", "tester")) {
        functions =
            FunctionCalls.bind(reference.functions(), resource("calls.sql"), ours, differences);
      }
      for (Visit visit : VISITS) {
        differences.begin(visit.database(), visit.user());
        try (Connection theirs = connect(postgres.port(), visit.database(), visit.user());
            Connection ours = connect(server.postgresPort(), visit.database(), visit.user())) {
          compare(reference, theirs, ours, differences);
          functions.compare(theirs, ours, differences);
        }
      }
    }
    Files.write(Path.of("target", "catalog-differences.txt"), differences.lines());
    assertEquals("", String.join("\n", faults(differences.lines())));
  }

  private static void build(int port, String schema) throws SQLException {
    try (Connection connection = connect(port, "memory", "tester")) {
      run(connection, "CREATE USER reader PASSWORD 'reader';\nCREATE DATABASE second");
      // PostgreSQL shows every role the counts and sizes of all tables. Here that needs this grant.
      run(connection, "SET ROLE phenix;\nGRANT pg_read_all_stats TO reader");
    }
    for (String name : List.of("memory", "second")) {
      try (Connection connection = connect(port, name, "tester")) {
        run(connection, schema);
      }
    }
  }

  private static void compare(
      Reference reference, Connection postgres, Connection phenix, Differences differences) {
    Snapshot theirs = new Snapshot(reference, postgres, null);
    Snapshot ours = new Snapshot(reference, phenix, theirs);
    reference
        .relations()
        .forEach(
            (name, key) -> differences.compare(name, theirs.named(name), ours.named(name), key));

    for (String setting : reference.settings()) {
      String sql = "SHOW " + setting;
      differences.compare(sql, Answer.of(postgres, sql), Answer.of(phenix, sql), List.of());
    }
  }

  /** The first differences that are not listed, and the entries that match none. */
  private static List<String> faults(Set<String> differences) throws IOException {
    List<Pattern> entries = new ArrayList<>();
    for (String list : LISTS) {
      resource(list)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .forEach(line -> entries.add(Pattern.compile(line)));
    }
    Set<Pattern> needed = new HashSet<>();
    List<String> unlisted = new ArrayList<>();
    for (String difference : differences) {
      entries.stream()
          .filter(entry -> entry.matcher(difference).lookingAt())
          .findFirst()
          .ifPresentOrElse(needed::add, () -> unlisted.add("not listed: " + difference));
    }
    List<String> faults = new ArrayList<>(unlisted.stream().limit(MAX_REPORTED).toList());
    entries.stream()
        .filter(entry -> !needed.contains(entry))
        .forEach(entry -> faults.add("not needed: " + entry));
    return faults;
  }

  private static Connection connect(int port, String database, String user) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?prepareThreshold=0", user, user);
  }

  private static void run(Connection connection, String script) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.strip().split(";\n")) {
        statement.execute(sql);
      }
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = CatalogComparisonTest.class.getResourceAsStream("/catalog/" + name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
