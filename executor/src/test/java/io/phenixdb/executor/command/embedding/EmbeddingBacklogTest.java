package io.phenixdb.executor.command.embedding;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Vectors follow their texts, under a clock and a background that are turned by hand. */
class EmbeddingBacklogTest {
  private static final String LATER = "v VECTOR(2) GENERATED ALWAYS AS (EMBED_LATER(body)) STORED";

  @TempDir Path folder;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Database database;
  private Session session;
  private EmbeddingBacklog backlog;

  @BeforeEach
  void open() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    folder, true, Durability.OFF, 10, 4_096, null, false, Clock.systemUTC()),
                64L << 20));
    session = database.connect(AccessControl.NO_USER);
    backlog =
        new EmbeddingBacklog(
            database.engine(),
            () -> database.connect(AccessControl.NO_USER),
            database.values(),
            () -> now);
    run(
        session,
        "CREATE TABLE IF NOT EXISTS memo (id INT PRIMARY KEY, body VARCHAR, " + LATER + ")");
  }

  @AfterEach
  void close() {
    backlog.close();
    database.close();
  }

  private String vectors(String table) {
    return rows(session, "SELECT COALESCE(CAST(v AS VARCHAR), '-') FROM " + table + " ORDER BY id")
        .stream()
        .map(row -> row.getFirst().toString().replace(".0", ""))
        .collect(Collectors.joining(" "));
  }

  private void runRefusing(Predicate<String> refused) {
    ScopedValue.where(LetterCounts.REFUSED, refused).run(backlog::run);
  }

  private FillStatus status() {
    assertEquals(1, backlog.statuses().size());
    return backlog.statuses().getFirst();
  }

  @Test
  void aVectorIsThatOfItsTextOrNone() {
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'aab'), (2, 'b'), (3, NULL), (4, ' \n')");
    assertEquals("- - - -", vectors("memo"));
    backlog.run();
    assertEquals("[2,1] [0,1] - -", vectors("memo"));
    run(session, "UPDATE memo SET body = 'aaa' WHERE id = 2");
    run(session, "UPDATE memo SET id = 0 WHERE id = 1");
    assertEquals("[2,1] - - -", vectors("memo"));
    backlog.run();
    assertEquals("[2,1] [3,0] - -", vectors("memo"));
    assertEquals(new FillStatus(status().tableId(), "v", 0, 3, 0, 0, null), status());
  }

  @Test
  void aFailureReachesTheMetricOfBackgroundFailures() {
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'a')");
    runRefusing(text -> true);
    assertEquals(1, database.engine().metrics().backgroundFailures());
  }

  @Test
  void aTextThatChangesWhileItIsEmbeddedDoesNotGetTheOldVector() {
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'a')");
    runRefusing(text -> text.equals("a") && run(session, "UPDATE memo SET body = 'bb'") != 1);
    now = now.plusSeconds(1);
    backlog.run();
    assertEquals("[0,2]", vectors("memo"));
  }

  @Test
  void whileTheModelIsAwayTextsAreTakenAndItIsAskedSeldom() {
    ScopedValue.where(LetterCounts.REFUSED, text -> true)
        .run(() ->
            run(
                session,
                "INSERT INTO memo (id, body) SELECT x, 'a' FROM GENERATE_SERIES(1, 20) x"));
    runRefusing(text -> true);
    runRefusing(text -> true);
    assertEquals(
        new FillStatus(
            status().tableId(), "v", 20, 0, 3, now.toEpochMilli() + 1_000, "no vector for a"),
        status());
    now = now.plusSeconds(1);
    runRefusing(text -> true);
    assertEquals(6, status().failures());
    assertTrue(backlog.awaitsRetry());
    assertEquals(now.toEpochMilli() + 2_000, status().retryMillis());
    for (int minutes = 0; minutes < 2; minutes++) {
      now = now.plusSeconds(60);
      backlog.run();
    }
    assertEquals(20L, value(session, "SELECT COUNT(v) FROM memo"));
    assertNull(status().problem());
    assertFalse(backlog.awaitsRetry());
  }

  @Test
  void aTextThatIsRefusedKeepsNoOtherWaiting() {
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'x'), (2, 'a')");
    runRefusing("x"::equals);
    run(session, "INSERT INTO memo (id, body) VALUES (3, 'b')");
    runRefusing("x"::equals);
    assertEquals("- [1,0] [0,1]", vectors("memo"));
    assertEquals(List.of(1L, 1L), List.of(status().waiting(), status().failures()));
    now = now.plusSeconds(1);
    backlog.run();
    assertEquals("[0,0] [1,0] [0,1]", vectors("memo"));
  }

  @Test
  void whatWaitsIsFilledAfterTheNextOpening() {
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'ab')");
    close();
    open();
    backlog.run();
    assertEquals("[1,1]", vectors("memo"));
  }

  @Test
  void aColumnThatIsAddedIsFilledWithOrWithoutAKeyAndAHistory() {
    run(session, "DROP TABLE memo");
    run(session, "CREATE TABLE bare (id INT, body VARCHAR)");
    run(session, "CREATE TABLE kept (id INT PRIMARY KEY, body VARCHAR) WITH SYSTEM VERSIONING");
    for (String table : List.of("bare", "kept")) {
      run(session, "INSERT INTO " + table + " VALUES (1, 'a'), (2, 'b')");
      run(session, "ALTER TABLE " + table + " ADD COLUMN " + LATER);
      run(session, "ALTER TABLE " + table + " RENAME COLUMN body TO \"Said\"");
      assertEquals("- -", vectors(table));
      backlog.run();
      assertEquals("[1,0] [0,1]", vectors(table));
    }
    assertEquals(List.of(0L, 0L), backlog.statuses().stream().map(FillStatus::failures).toList());
  }

  @Test
  void aSessionMayHaveItsVectorsAtOnce() {
    run(session, "SET embed_later = off");
    run(session, "INSERT INTO memo (id, body) VALUES (1, 'ab'), (2, '')");
    assertEquals("[1,1] -", vectors("memo"));
  }

  @Test
  void nothingElseIsComputedFromAVectorThatComesLater() {
    assertState(
        SqlState.INVALID_OBJECT_DEFINITION,
        () ->
            run(
                session,
                "ALTER TABLE memo ADD COLUMN w VECTOR(2) GENERATED ALWAYS AS (EMBED_LATER(body) +"
                    + " EMBED_LATER(body)) STORED"));
    assertState(
        SqlState.INVALID_OBJECT_DEFINITION,
        () -> run(session, "CREATE INDEX ON memo ((EMBED_LATER(body) IS NULL))"));
  }
}
