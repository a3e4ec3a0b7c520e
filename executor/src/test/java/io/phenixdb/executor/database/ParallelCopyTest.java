package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Long CSV files, which are read in pieces by several threads, against what was written. */
@Tag("long")
class ParallelCopyTest {
  private static final int ROWS = 40_000;

  @TempDir private Path folder;
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("me");
  private final List<List<Object>> expected = new ArrayList<>();
  private final List<String> records = new ArrayList<>();

  /** How the texts of a file are written. */
  enum Style {
    PLAIN,
    QUOTED_LINE_ENDS,
    /** Inches among quoted line ends: the number of quotes misleads. */
    STRAY_QUOTES
  }

  @BeforeEach
  void create() {
    run(session, "CREATE TABLE note (id BIGINT PRIMARY KEY, body VARCHAR(90))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void generate(Style style) {
    Random random = new Random(style.name().hashCode());
    for (long id = 0; id < ROWS; id++) {
      String body = "é".repeat(random.nextInt(3)) + "x".repeat(1 + random.nextInt(70));
      String field = body;
      if (style == Style.STRAY_QUOTES && random.nextInt(3000) == 0) {
        body += " 5\"";
        field = body;
      } else if (style != Style.PLAIN) {
        body = "a\n1," + body + "\n2,\"b\"";
        field = '"' + body.replace("\"", "\"\"") + '"';
      }
      expected.add(List.of(id, body));
      records.add(id + "," + field);
    }
  }

  private String copy(String lineEnd, String options) throws IOException {
    Path file = folder.resolve("note.csv");
    Files.writeString(file, "id,body" + lineEnd + String.join(lineEnd, records));
    return "COPY note FROM '" + file + "' WITH (HEADER" + options + ")";
  }

  private long lineOf(int record) {
    return 2 + records.subList(0, record).stream().flatMap(String::lines).count();
  }

  @ParameterizedTest
  @EnumSource
  void allRowsComeInTheirOrder(Style style) throws IOException {
    generate(style);
    for (String lineEnd : List.of("\n", "\r\n", "\r")) {
      assertEquals(ROWS, run(session, copy(lineEnd, "")));
      assertEquals(expected, rows(session, "SELECT id, body FROM note"));
      run(session, "TRUNCATE TABLE note");
    }
  }

  @ParameterizedTest
  @EnumSource
  void theFirstErrorIsToldWithItsLineAndNothingStays(Style style) throws IOException {
    generate(style);
    records.set(30_000, "7,a,b");
    for (String bad : List.of("seven,a", "7,a key again", "-1," + "x".repeat(91))) {
      records.set(20_000, bad);
      String copy = copy("\n", "");
      DatabaseException error = assertThrows(DatabaseException.class, () -> run(session, copy));
      String place = error.context() == null ? error.getMessage() : error.context();
      assertTrue(place.startsWith("line " + lineOf(20_000) + " of "), place);
      assertEquals(List.of(), rows(session, "SELECT id FROM note"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void badRecordsAreSkippedWhereThatIsAskedFor(Style style) throws IOException {
    generate(style);
    for (int record : new int[] {39_000, 20_001, 20_000, 9_000}) {
      records.set(record, "seven,a");
      expected.remove(record);
    }
    assertEquals(ROWS - 4, run(session, copy("\n", ", ON_ERROR ignore")));
    assertEquals(expected, rows(session, "SELECT id, body FROM note"));
  }
}
