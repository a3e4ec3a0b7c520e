package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that succeed alone also succeed together, although each wants much of the memory. */
@Tag("long")
class ConcurrentMemoryTest {
  private static final int SESSIONS = 30;

  @TempDir static Path folder;
  private static Database database;

  @BeforeAll
  static void open() {
    database = EmbeddedDatabase.open(new DatabaseOptions(StorageOptions.at(folder), 24 << 20));
    try (Session session = database.connect("alice")) {
      run(
          session,
          "CREATE TABLE t AS SELECT n AS id, md5(CAST(n AS VARCHAR)) || repeat('x', 40) AS body"
              + " FROM generate_series(1, 40000) AS g (n)");
    }
  }

  @AfterAll
  static void close() {
    database.close();
  }

  private static List<?> answer(String query) {
    try (Session session = database.connect("alice")) {
      return rows(session, query);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT body FROM t ORDER BY body OFFSET 39999",
        "SELECT count(*), max(a.id + b.id) FROM t a JOIN t b ON a.body = b.body",
        "SELECT count(*), max(n) FROM (SELECT body, count(*) AS n FROM t GROUP BY body) AS g",
        "SELECT count(*) FROM (SELECT DISTINCT body FROM t) AS d",
        "SELECT count(DISTINCT body) FROM t",
        "SELECT max(r) FROM (SELECT lag(body) OVER (ORDER BY body) AS r FROM t) AS w",
        "SELECT count(*) FROM (SELECT body FROM t EXCEPT SELECT body FROM t WHERE id > 9) AS e",
        "SELECT length(string_agg(body, ',')) FROM t"
      })
  void manySessionsGetTheAnswerOfOne(String query) throws Exception {
    List<?> alone = answer(query);
    Callable<List<?>> task = () -> answer(query);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<List<?>> together : threads.invokeAll(Collections.nCopies(SESSIONS, task))) {
        assertEquals(alone, together.get());
      }
    }
  }
}
