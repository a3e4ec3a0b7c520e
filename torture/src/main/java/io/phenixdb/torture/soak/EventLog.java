package io.phenixdb.torture.soak;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.PGConnection;

/**
 * The bulk of the data. Each load adds a batch of events, moves one to the COLD tier and deletes
 * the oldest, so the size stays the same. A reader sees each batch whole or not at all.
 * Thread-safe.
 */
final class EventLog {
  private static final int BATCH_ROWS = 10_000;
  private static final int PAYLOAD_BYTES = 1_000;

  private final int batches;
  private final AtomicInteger loaded = new AtomicInteger();

  EventLog(long bytes) {
    this.batches = Math.clamp(bytes / BATCH_ROWS / PAYLOAD_BYTES, 2, Integer.MAX_VALUE);
  }

  long liveBytes() {
    return (long) batches * BATCH_ROWS * PAYLOAD_BYTES;
  }

  void create(Request request, boolean shards, PrintWriter progress)
      throws SQLException, IOException {
    request.run(
        "CREATE TABLE event (batch INT, id INT, tenant INT, amount INT, payload TEXT, PRIMARY KEY (batch, id))"
            + (shards ? " DISTRIBUTED BY (id)" : ""));
    while (loaded.get() < batches) {
      load(request);
      if (loaded.get() % 100 == 0) {
        progress.printf(Locale.ROOT, "loaded %d of %d batches%n", loaded.get(), batches).flush();
      }
    }
  }

  List<Task> tasks() {
    return List.of(
        new Task("load, tiers and retention", 1, Duration.ofSeconds(5), this::rotate),
        new Task("dashboard", 1, Duration.ofSeconds(5), this::dashboard),
        new Task("event lookup", 1, Duration.ofMillis(20), this::lookUp));
  }

  private static String payload(int batch, int id) {
    byte[] noise = new byte[PAYLOAD_BYTES / 4 * 3];
    new SplittableRandom((long) batch * BATCH_ROWS + id).nextBytes(noise);
    return Base64.getEncoder().encodeToString(noise);
  }

  private void load(Request request) throws SQLException, IOException {
    int batch = loaded.get();
    StringBuilder rows = new StringBuilder();
    for (int id = 0; id < BATCH_ROWS; id++) {
      rows.append(
          batch
              + ","
              + id
              + ","
              + id % Ledger.TENANTS
              + ","
              + (id % 2 == 0 ? batch : -batch)
              + ","
              + payload(batch, id)
              + "\n");
    }
    request.begin();
    request
        .connection()
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY event FROM STDIN (FORMAT CSV)", new StringReader(rows.toString()));
    request.commit();
    loaded.incrementAndGet();
  }

  private void rotate(Request request) throws SQLException, IOException {
    load(request);
    request.run(
        "ALTER TABLE event SET TIER COLD WHERE batch = " + (loaded.get() - 1 - batches / 2));
    request.begin();
    request.expect(BATCH_ROWS, "DELETE FROM event WHERE batch < ?", loaded.get() - batches);
    request.commit();
  }

  private void dashboard(Request request) throws SQLException {
    request.expect(
        "t t",
        "SELECT count(*) - ? IN (0, 1), bool_and(n = ? AND total = 0) FROM (SELECT count(*) AS n, sum(amount) AS total FROM event GROUP BY batch) b",
        batches,
        BATCH_ROWS);
  }

  private void lookUp(Request request) throws SQLException {
    int batch = loaded.get() - 1 - request.random().nextInt(batches);
    int id = request.random().nextInt(BATCH_ROWS);
    List<String> found =
        request.run("SELECT payload FROM event WHERE batch = ? AND id = ?", batch, id);
    if (found.isEmpty()
        ? batch >= loaded.get() - batches
        : !found.equals(List.of(payload(batch, id)))) {
      throw new AssertionError("event %s of batch %s is %s".formatted(id, batch, found));
    }
  }
}
