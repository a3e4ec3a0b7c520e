package io.phenixdb.torture.sql;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.ChildProcess;
import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Workers ({@link JobWorker}) that take jobs from a queue in a table are killed while they hold the
 * locks of their jobs; the server lives on.
 *
 * <p>Required: what a dead worker held is free again soon, each job is done once, and no job whose
 * end was acknowledged is lost.
 */
public final class DyingClientsCampaign implements Campaign {
  private static final int ROUNDS = 3;
  private static final int WORKERS = 3;
  private static final int JOBS_A_ROUND = 1_000;
  private static final long START_SECONDS = 60;

  /** The server promises seconds; a loaded machine may take longer. */
  private static final long FREE_SECONDS = 30;

  @Override
  public String name() {
    return "dying-clients";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    run(seed, ROUNDS, work, tally);
  }

  /** Kills the workers of one queue this many times. */
  public void run(long seed, int rounds, Path work, Tally tally) throws Exception {
    Random random = new Random(seed);
    Set<Integer> acknowledged = new HashSet<>();
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(work.resolve("db")));
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE job (id INT PRIMARY KEY, state VARCHAR NOT NULL)");
      statement.execute("CREATE TABLE done (job INT PRIMARY KEY)");
      for (int round = 0; round < rounds; round++) {
        int first = round * JOBS_A_ROUND;
        statement.execute(
            "INSERT INTO job SELECT x, 'new' FROM generate_series("
                + (first + 1)
                + ", "
                + (first + JOBS_A_ROUND)
                + ") AS s (x)");
        if (!killWorkers(server.jdbcUrl(), random, work, acknowledged, tally)
            || !finish(server.jdbcUrl(), seed, tally)) {
          return;
        }
      }
      verify(statement, rounds * JOBS_A_ROUND, acknowledged, seed, tally);
    }
  }

  private static boolean killWorkers(
      String url, Random random, Path work, Set<Integer> acknowledged, Tally tally)
      throws IOException, InterruptedException {
    for (int i = 0; i < WORKERS; i++) {
      try (ChildProcess worker =
          ChildProcess.start(
              JobWorker.class, List.of("-XX:TieredStopAtLevel=1", "-Xmx64m"), work, url)) {
        String line = worker.nextLine(START_SECONDS);
        if (line == null) {
          tally.fail(
              "BROKEN", "a worker did no job in " + START_SECONDS + " s: " + worker.errors());
          return false;
        }
        acknowledged.add(Integer.valueOf(line));
        worker.linesFor(random.nextInt(300), done -> acknowledged.add(Integer.valueOf(done)));
        worker.kill();
        worker.remainingWholeLines(done -> acknowledged.add(Integer.valueOf(done)));
        tally.count("kills");
      }
    }
    return true;
  }

  /** Does what the dead have left; false when it is not to be had. */
  private static boolean finish(String url, long seed, Tally tally) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(FREE_SECONDS);
      while (true) {
        if (JobWorker.next(connection) != JobWorker.NONE) {
          tally.count("jobs taken over");
          end = System.nanoTime() + TimeUnit.SECONDS.toNanos(FREE_SECONDS);
        } else if (count(statement, "SELECT COUNT(*) FROM job WHERE state = 'new'") == 0) {
          connection.commit();
          return true;
        } else if (System.nanoTime() > end) {
          tally.fail("STUCK", "dead clients keep their jobs, seed " + seed);
          return false;
        }
        connection.commit();
      }
    }
  }

  private static void verify(
      Statement statement, int jobs, Set<Integer> acknowledged, long seed, Tally tally)
      throws SQLException {
    Set<Integer> done = new HashSet<>();
    try (ResultSet rows = statement.executeQuery("SELECT job FROM done")) {
      while (rows.next()) {
        done.add(rows.getInt(1));
      }
    }
    if (done.size() != jobs) {
      tally.fail("LOST", done.size() + " jobs have left their row, seed " + seed);
    }
    for (int job : acknowledged) {
      if (!done.contains(job)) {
        tally.fail("LOST", "job " + job + " was acknowledged, seed " + seed);
      }
    }
    tally.count("acknowledged jobs kept", acknowledged.size());
  }

  private static int count(Statement statement, String sql) throws SQLException {
    try (ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getInt(1) : 0;
    }
  }
}
