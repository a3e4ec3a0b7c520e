package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A schema looks to clients as in PostgreSQL 15, but for what {@code differences.txt} explains.
 *
 * <p>The files beside it were recorded there, as the superuser {@code phenix} in a database {@code
 * memory} that had run {@code library.sql}: {@code postgresql.txt} by {@link DriverMetadata}, those
 * of SQLAlchemy by {@code reflection.py}.
 */
@Tag("long")
class DriverMetadataTest {
  private static RunningServer server;
  @TempDir private Path folder;

  /**
   * Something that differs on purpose.
   *
   * @param text what is left out on both sides
   */
  private record Difference(Pattern text, String reason) {
    static List<Difference> all() throws IOException {
      List<Difference> all = new ArrayList<>();
      for (String line : read("differences.txt").lines().toList()) {
        if (!line.startsWith("#")) {
          String[] parts = line.split(" => ", 2);
          all.add(new Difference(Pattern.compile(parts[0], Pattern.MULTILINE), parts[1]));
        }
      }
      return all;
    }
  }

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.start();
    read("library.sql").lines().forEach(line -> server.run(line.replaceFirst(";$", "")));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String read(String name) throws IOException {
    try (InputStream in = DriverMetadataTest.class.getResourceAsStream("/metadata/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aSchemaLooksToTheDriverAsInPostgres() throws Exception {
    String expected = read("postgresql.txt");
    String actual;
    try (Connection connection = server.connect()) {
      // The owner is the connected user, who had another name in the recording.
      actual =
          DriverMetadata.of(connection, "public").replaceAll("(?<=\\|)tester(?=\\|)", "phenix");
    }
    for (Difference difference : Difference.all()) {
      String less = difference.text().matcher(expected).replaceAll("");
      assertNotEquals(expected, less, () -> "needless: " + difference.reason());
      expected = less;
      actual = difference.text().matcher(actual).replaceAll("");
    }
    assertEquals(expected, actual);
  }

  @Test
  void aSchemaLooksToSqlAlchemyAsInPostgres() throws Exception {
    Programs programs = new Programs(server, folder, "tester", "");
    String python = Programs.python("sqlalchemy, psycopg2");
    String version = programs.run("import sqlalchemy; print(sqlalchemy.__version__)", python, "-");
    String recorded = "sqlalchemy-" + version.replaceFirst("^(\\d+\\.\\d+).*", "$1") + ".txt";
    assumeTrue(
        DriverMetadataTest.class.getResource("/metadata/" + recorded) != null,
        () -> "nothing is recorded of SQLAlchemy " + version);
    assertEquals(
        read(recorded).strip(),
        programs.run(read("reflection.py"), python, "-", "postgresql+psycopg2://"));
  }
}
