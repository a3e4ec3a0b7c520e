package io.phenixdb.benchmarks.recall;

import io.phenixdb.benchmarks.recall.JudgedNotes.Note;
import io.phenixdb.benchmarks.recall.JudgedNotes.Question;
import io.phenixdb.benchmarks.recall.MemoryClient.Search;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;

/** Prints the CPU time of a search in a memory that has feedback on one note in a hundred. */
final class SpeedReport {
  private static final int DIMENSIONS = 384;
  private static final int BATCH = 2000;

  private SpeedReport() {}

  static void print(int rows, int users, int questions, Path folder, PrintWriter out)
      throws SQLException {
    GeneratedNotes notes = new GeneratedNotes(Math.ceilDiv(rows, users), DIMENSIONS);
    SplittableRandom random = new SplittableRandom(1);
    try (MemoryClient client = new MemoryClient(folder.toString())) {
      client.run("CALL create_memory('note')");
      client.connection().setAutoCommit(false);
      load(client, notes, rows);
      for (int i = 0; i < rows / 100; i++) {
        long id = random.nextLong(rows) + 1;
        client.reinforce(id, notes.question(id, 1));
        client.run("CALL reinforce_row('note', ?)", id);
      }
      client.connection().setAutoCommit(true);
      client.run("CHECKPOINT");
      client.run("ANALYZE");
      client.run("SET max_parallel_workers_per_gather = 0");
      for (Search search : Search.values()) {
        // The first two thirds warm the compiler up.
        long[] nanos = new long[questions];
        for (int i = 0; i < 3 * questions; i++) {
          Question question = notes.question(random.nextLong(rows) + 1, 0);
          long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
          client.search(search, question);
          nanos[i % questions] =
              ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        }
        Arrays.sort(nanos);
        out.printf(
            Locale.ROOT,
            "%s over %,d notes of %,d users: median %.2f ms, p95 %.2f ms of CPU time%n",
            search,
            rows,
            users,
            nanos[questions / 2] / 1e6,
            nanos[questions * 95 / 100] / 1e6);
      }
    }
  }

  private static void load(MemoryClient client, GeneratedNotes notes, int rows)
      throws SQLException {
    try (PreparedStatement insert =
        client
            .connection()
            .prepareStatement(
                "INSERT INTO note (noted_by, body, embedding, subject, speaker, thread, place)"
                    + " VALUES (?, ?, ?, ?, ?, ?, ?)")) {
      for (int id = 1; id <= rows; id++) {
        Note note = notes.note(id);
        insert.setString(1, note.owner());
        insert.setString(2, note.body());
        insert.setObject(3, note.embedding());
        insert.setString(4, note.subject());
        insert.setString(5, note.speaker());
        insert.setString(6, note.thread());
        insert.setInt(7, id);
        insert.addBatch();
        if (id % BATCH == 0 || id == rows) {
          insert.executeBatch();
          client.connection().commit();
        }
      }
    }
  }
}
