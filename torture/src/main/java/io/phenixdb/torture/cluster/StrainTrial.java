package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Puts a {@link Strain} on a cluster. The work must succeed while all nodes run, and after they are
 * killed together each transaction must be there whole or not at all. Confined to one thread.
 */
final class StrainTrial {
  /** Large work may take long on a small machine. */
  private static final String TIMEOUTS = "?connectTimeout=3000&socketTimeout=600000";

  /** A row of 1 KB that its key determines. */
  private static final String BODY = "repeat(md5(CAST(n AS VARCHAR)), 31)";

  private static final int MAX_CROWD_MILLIS = 500;

  private final Laboratory laboratory;
  private final Tally tally;
  private final Random random;
  private final boolean sharded;
  private int batches;

  StrainTrial(Laboratory laboratory, Tally tally, Random random, boolean sharded) {
    this.laboratory = laboratory;
    this.tally = tally;
    this.random = random;
    this.sharded = sharded;
  }

  /** Returns when the nodes run again, and the outcome is checked. */
  void suffer(Strain strain) throws Exception {
    laboratory.note(strain.text());
    String distribution = sharded ? " DISTRIBUTED BY (n)" : "";
    patiently(
        "CREATE TABLE IF NOT EXISTS bulk (batch INT, n INT, body TEXT, PRIMARY KEY (n, batch))"
            + distribution);
    patiently("CREATE TABLE IF NOT EXISTS hot (n INT PRIMARY KEY, visits INT)" + distribution);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      switch (strain) {
        case Strain.Commit(int kilobytes) -> commit(kilobytes, threads);
        case Strain.Crowd(int sessions) -> crowd(sessions, threads);
      }
    }
  }

  private SqlClient connect() throws SQLException {
    return new SqlClient(laboratory.cluster().url(), TIMEOUTS);
  }

  private List<String> run(String sql) throws SQLException {
    try (SqlClient client = connect()) {
      return client.run(sql);
    }
  }

  private List<String> patiently(String sql) throws SQLException, InterruptedException {
    return Client.patiently(sql, () -> run(sql));
  }

  private void killAllWithin(long millis) throws IOException, InterruptedException {
    Thread.sleep(random.nextLong(millis + 1));
    new Breaker(laboratory, random).inflict(Fault.ALL_KILLED, 0).run();
  }

  /** One commit is acknowledged before the kill, and the kill meets a second one. */
  private void commit(int rows, ExecutorService threads) throws Exception {
    int first = batches + 1;
    long millis = Client.patiently(rows + " rows are committed", () -> timedLoad(rows));
    int acknowledged = batches;
    Future<Long> interrupted = threads.submit(() -> timedLoad(rows));
    killAllWithin(millis + millis / 4);
    boolean bothAcknowledged = succeeds(interrupted);
    for (int batch = first; batch <= batches; batch++) {
      String found =
          patiently(
                  "SELECT count(*), count(*) FILTER (WHERE body = %s) FROM bulk WHERE batch = %s"
                      .formatted(BODY, batch))
              .getFirst();
      boolean isOwed = batch == acknowledged || (batch > acknowledged && bothAcknowledged);
      if (!found.equals(rows + " " + rows) && (isOwed || !found.equals("0 0"))) {
        tally.fail(
            isOwed ? "LOST" : "PARTIAL",
            "a commit of %s rows has left these rows and intact rows: %s".formatted(rows, found));
      }
    }
    patiently("DROP TABLE IF EXISTS bulk");
  }

  private long timedLoad(int rows) throws SQLException {
    long start = System.nanoTime();
    run(
        "INSERT INTO bulk SELECT %s, n, %s FROM generate_series(1, %s) AS g (n)"
            .formatted(++batches, BODY, rows));
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  private boolean succeeds(Future<?> work) throws InterruptedException {
    try {
      work.get();
      return true;
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof SQLException error && SqlClient.isExpected(error))) {
        tally.fail("UNEXPECTED ERROR", String.valueOf(e.getCause()));
      }
      return false;
    }
  }

  /** The kill comes while the waiters take their turns. */
  private void crowd(int sessions, ExecutorService threads) throws Exception {
    String visit = "UPDATE hot SET visits = visits + 1 WHERE n = 1";
    patiently("INSERT INTO hot VALUES (1, 0) ON CONFLICT (n) DO UPDATE SET visits = 0");
    List<Future<?>> visits = new ArrayList<>();
    try (SqlClient holder = Client.patiently("the row is locked", this::lockHotRow)) {
      while (visits.size() < sessions) {
        SqlClient visitor =
            Client.patiently("a session connects beside the waiters", this::connect);
        visits.add(
            threads.submit(() -> {
              try (visitor) {
                return visitor.run(visit);
              }
            }));
      }
      patiently("SELECT visits FROM hot" + " ".repeat(500)); // Too long for the reserved slots.
      tally.count("waiting sessions", visits.stream().filter(each -> !each.isDone()).count());
      var _ = succeeds(threads.submit(() -> holder.run("ROLLBACK")));
    } finally {
      killAllWithin(MAX_CROWD_MILLIS);
    }
    int acknowledged = 0;
    for (Future<?> each : visits) {
      acknowledged += succeeds(each) ? 1 : 0;
    }
    int found = Integer.parseInt(patiently("SELECT visits FROM hot").getFirst());
    if (found < acknowledged || found > sessions) {
      tally.fail(
          found < acknowledged ? "LOST" : "APPLIED TWICE",
          "%s of %s updates were acknowledged, and %s are applied"
              .formatted(acknowledged, sessions, found));
    }
  }

  private SqlClient lockHotRow() throws SQLException {
    SqlClient holder = connect();
    try {
      holder.run("BEGIN", "UPDATE hot SET visits = 0 WHERE n = 1");
      return holder;
    } catch (SQLException e) {
      holder.close();
      throw e;
    }
  }
}
