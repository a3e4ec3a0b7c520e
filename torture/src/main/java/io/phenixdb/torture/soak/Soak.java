package io.phenixdb.torture.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Runs all tasks at once through HikariCP and the PostgreSQL port. No error is retried. Used once.
 */
public final class Soak {
  private static final int REPORTED_SAMPLES = 30;

  private final Options options;
  private final Path work;
  private final PrintWriter out;
  private final EventLog events;
  private final String password = UUID.randomUUID().toString();
  private final Tally tally = new Tally();
  private final Timeline timeline = new Timeline();
  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * The size of a run.
   *
   * @param length without the time for loading
   * @param shards whether it runs on three nodes with shards
   */
  public record Options(
      Duration length, int heapMebibytes, long dataBytes, boolean shards, long seed) {}

  /** A run that keeps its databases and backups in a folder, and prints its progress. */
  public Soak(Options options, Path work, PrintWriter out) {
    this.options = options;
    this.work = work;
    this.out = out;
    this.events = new EventLog(options.dataBytes());
  }

  /** Returns how often each task ran, with the wrong answers and the errors. */
  public Tally run() throws Exception {
    List<Task> tasks =
        Stream.of(Ledger.tasks(), Library.tasks(), events.tasks(), operations())
            .flatMap(List::stream)
            .toList();
    SplittableRandom random = new SplittableRandom(options.seed());
    try (Servers servers = Servers.start(work, options);
        HikariDataSource pool = new HikariDataSource();
        ExecutorService clients = Executors.newCachedThreadPool()) {
      pool.setJdbcUrl(servers.url());
      pool.setPassword(password);
      pool.setInitializationFailTimeout(Duration.ofMinutes(1).toMillis());
      pool.setMaximumPoolSize(tasks.stream().mapToInt(Task::clients).sum());
      try (Connection connection = pool.getConnection()) {
        create(new Request(connection, random, _ -> {}));
      }
      // Clients must not share the connections from before the first user, which need no login.
      pool.getHikariPoolMXBean().softEvictConnections();
      Sampler sampler = new Sampler(servers);
      for (Task task : tasks) {
        for (int client = 0; client < task.clients(); client++) {
          SplittableRandom own = random.split();
          clients.execute(() -> repeat(task, pool, own, sampler));
        }
      }
      watch(sampler);
    }
    return tally;
  }

  private void create(Request request) throws SQLException, IOException {
    request.run("CREATE USER postgres PASSWORD '" + password + "' SUPERUSER");
    if (options.shards()) {
      request.run("ALTER DATABASE ADD SHARDS 3");
    }
    Ledger.create(request, options.shards());
    Library.create(request, options.shards());
    events.create(request, options.shards(), out);
    request.run("ALTER SYSTEM SET auto_tune = on");
  }

  private List<Task> operations() {
    return List.of(
        new Task("backup", 1, Duration.ofMinutes(10), this::backUp),
        new Task(
            "schema changes",
            1,
            Duration.ofSeconds(30),
            request ->
                request.runLines(
                    """
                    ALTER TABLE account ADD COLUMN score INT DEFAULT 1 CHECK (score > 0)
                    CREATE INDEX by_balance ON account (balance)
                    ALTER TABLE account ALTER COLUMN score TYPE NUMERIC
                    DROP INDEX by_balance
                    ALTER TABLE account DROP COLUMN score
                    """)));
  }

  private void backUp(Request request) throws SQLException {
    request.run(
        "BACKUP DATABASE TO '" + work.resolve("backup").toString().replace("'", "''") + "'");
  }

  private void repeat(Task task, DataSource pool, SplittableRandom random, Sampler sampler) {
    try {
      do {
        long start = System.nanoTime();
        try (Connection connection = pool.getConnection()) {
          task.body().run(new Request(connection, random, sampler::commitTook));
          tally.count(task.name());
          if (task.pause().isZero()) {
            sampler.transactionTook(System.nanoTime() - start);
          }
        } catch (AssertionError wrong) {
          tally.fail("WRONG", task.name() + ": " + wrong.getMessage());
        } catch (SQLException | IOException | RuntimeException error) {
          tally.fail("ERROR", task.name() + ": " + error);
        }
      } while (!ended.await(task.pause().toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void watch(Sampler sampler) throws InterruptedException {
    long start = System.nanoTime();
    int printedFailures = 0;
    try {
      for (int count = 1; System.nanoTime() - start < options.length().toNanos(); count++) {
        Thread.sleep(Duration.ofSeconds(1));
        sampler.sample(timeline);
        List<String> failures = tally.failures();
        failures.stream().skip(printedFailures).forEach(out::println);
        printedFailures = failures.size();
        if (count % REPORTED_SAMPLES == 0) {
          out.printf(
                  Locale.ROOT,
                  "%5d s: %s, failures %d%n",
                  TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                  timeline.recent(REPORTED_SAMPLES),
                  tally.failed())
              .flush();
        }
      }
    } catch (IOException error) {
      tally.fail("ERROR", "a server does not answer: " + error);
    } finally {
      ended.countDown();
    }
  }

  /** Prints the outcome and writes the plots to a folder; returns whether all goals were met. */
  public boolean report(Path folder) throws IOException {
    Files.writeString(folder.resolve("soak.csv"), timeline.csv());
    out.println("plots: " + Files.writeString(folder.resolve("soak.svg"), timeline.svg()));
    tally.counts().forEach((task, count) -> out.printf(Locale.ROOT, "%-26s %10d%n", task, count));
    tally.failures().forEach(out::println);
    List<Timeline.Goal> goals = timeline.goals(events.liveBytes(), !options.shards());
    goals.forEach(goal -> out.println((goal.met() ? "met: " : "MISSED: ") + goal.measured()));
    long missed = goals.stream().filter(goal -> !goal.met()).count();
    out.printf(
            Locale.ROOT,
            "%d failures, %d missed goals (seed %d)%n",
            tally.failed(),
            missed,
            options.seed())
        .flush();
    return tally.failed() == 0 && missed == 0;
  }
}
