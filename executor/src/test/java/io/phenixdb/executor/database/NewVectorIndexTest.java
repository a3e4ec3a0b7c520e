package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CREATE VECTOR INDEX waits, after its commit, until the index serves. */
class NewVectorIndexTest {
  private static final String STATE = "SELECT state FROM sys.vector_indexes";

  @TempDir Path folder;

  private static void fill(Session session, int rows) {
    run(session, "CREATE TABLE note (id INTEGER, embedding VECTOR(2))");
    run(
        session,
        "INSERT INTO note SELECT g, CAST(ARRAY[MOD(g, 1000), g / 1000] AS VECTOR(2))"
            + " FROM GENERATE_SERIES(1, "
            + rows
            + ") AS s (g)");
  }

  private static boolean waitsForTheIndex(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitArranged"));
  }

  @Test
  @Tag("long")
  void aCancellationEndsTheWaitAndLeavesTheIndex() throws Exception {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
        Session session = database.connect("me")) {
      fill(session, 200_000);
      String takesMinutes =
          "CREATE VECTOR INDEX near ON note (embedding) USING HNSW DISTANCE MANHATTAN"
              + " WITH (m = 64, ef_construction = 1000)";
      FutureTask<Object> creating = new FutureTask<>(() -> run(session, takesMinutes), "done");
      Thread thread = Thread.ofPlatform().start(creating);
      while (!waitsForTheIndex(thread) && !creating.isDone()) {
        Thread.yield();
      }
      session.cancel();
      assertEquals("done", creating.get());
      assertEquals("building", value(session, STATE));
      assertEquals(
          3_007,
          value(
              session,
              "SELECT id FROM note ORDER BY embedding <+> CAST('[7,3]' AS VECTOR(2)) LIMIT 1"));
    }
  }
}
