package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One random migration. Its seed decides everything but the timing of the concurrent writes. */
final class CampaignRun {
  private static final Pattern REMEDY = Pattern.compile("--table (\\w+)\\.");
  private static final int MOST_REPAIRS = 5;

  private final SourceKind kind;
  private final Random random;
  private final RandomSchema schema;
  private final boolean withDdl;
  private final Map<String, Long> totals;
  private final StringBuffer log = new StringBuffer();
  private Migrator migrator;
  private boolean otherCase;

  private interface Work {
    void run() throws Exception;
  }

  CampaignRun(SourceKind kind, long seed, Map<String, Long> totals) {
    this.kind = kind;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.schema = new RandomSchema(kind, random);
    this.withDdl = kind.hasLog() && random.nextInt(3) == 0;
    this.totals = totals;
  }

  /** The schema, the steps and their errors. */
  String log() {
    return log.toString();
  }

  void run(SourceKind.Server server, String name, Path target) throws Exception {
    String first = server.url().apply(kind.firstDatabase());
    Files.writeString(
        Files.createDirectories(target).resolve("settings.properties"),
        "change_feed = " + (kind.hasLog() ? "on" : "off"));
    migrator = new Migrator(server.url().apply(name), "jdbc:phenix:" + target);
    if (kind.hasLog()) {
      define(first, schema.database(name, random));
    }
    try (Connection _ = PlainJdbc.connect(migrator.target());
        Connection source = PlainJdbc.connect(migrator.source())) {
      define(source, schema.creation());
      for (int i = 0; i < 80; i++) {
        attempt(source, schema.write(random, false));
      }
      String copy =
          "copy --jobs "
              + random.nextInt(1, 3)
              + " --chunk-rows "
              + RandomSchema.pick(random, "3 | 1000");
      if (kind.hasLog()) {
        roundTrip(copy);
      } else {
        step(copy);
        step("verify");
        compare();
      }
      migrator.succeeds("abort");
    } finally {
      if (kind.hasLog()) {
        define(
            first,
            List.of(
                kind.isMySql()
                    ? "DROP DATABASE " + name
                    : "DROP DATABASE " + name + " WITH (FORCE)"));
      }
    }
  }

  /** Without their verification, only the log and the feed keep the switches right. */
  private void roundTrip(String copy) throws Exception {
    String verification = random.nextInt(3) == 0 ? " --jobs 1" : " --no-verify";
    underLoad(true, () -> step(copy));
    otherCase = !withDdl; // A copy refuses such references.
    underLoad(
        true,
        () -> {
          define(migrator.source(), withDdl ? schema.definition(random) : List.of());
          attempt("follow --until-caught-up");
          step("cutover" + verification);
        });
    compare();
    underLoad(false, () -> step("rollback" + verification));
    compare();
    underLoad(true, () -> {});
    step("follow --until-caught-up");
    compare();
  }

  private void compare() throws SQLException {
    count("rows compared", PlainJdbc.assertEqualRows(migrator.source(), migrator.target()));
  }

  private void count(String what, long more) {
    totals.merge(what, more, Long::sum);
  }

  /**
   * Runs a step, perhaps after a killed attempt. If DDL stops it, the remedy in its message must
   * work.
   */
  private void step(String command) throws SQLException {
    if (random.nextInt(3) == 0) {
      int calls = random.nextInt(!kind.hasLog() || command.startsWith("follow") ? 150 : 450);
      log.append(command + ", killed at call " + calls + "\n");
      count("kills", KillingDriver.run(calls, () -> attempt(command)) ? 1 : 0);
    }
    String next = command;
    for (int repairs = 0; repairs < 2 * MOST_REPAIRS; repairs++) {
      String error = attempt(next);
      if (error.isEmpty() && next.equals(command)) {
        return;
      }
      Matcher table = REMEDY.matcher(error);
      next =
          error.isEmpty() ? command : table.find() ? "recopy --table " + table.group(1) : "recopy";
    }
    throw new AssertionError("the remedies do not help");
  }

  /** Returns the error, which only DDL may cause, or nothing. */
  private String attempt(String command) {
    Migrator.Result result = migrator.run(command.split(" "));
    log.append(command + "\n");
    if (result.code() == 0) {
      return "";
    }
    log.append(result.output());
    String error =
        result.output().substring(Math.max(0, result.output().indexOf("phenix migrate:")));
    assertTrue(
        withDdl && error.matches("(?s).*(was altered|was created) on the source.*recopy.*"), error);
    count("stops after DDL", 1);
    return error;
  }

  /** Writes before and during some work. */
  private void underLoad(boolean onSource, Work work) throws Exception {
    Random own = new Random(random.nextLong());
    CountDownLatch done = new CountDownLatch(1);
    try (Connection connection =
        PlainJdbc.connect(onSource ? migrator.source() : migrator.target())) {
      Work transaction =
          () -> {
            for (String sql : schema.transaction(own, onSource)) {
              attempt(connection, sql.equals("?") ? schema.write(own, otherCase) : sql);
            }
          };
      for (int i = 0; i < 20; i++) {
        transaction.run();
      }
      Future<?> load =
          inBackground(() -> {
            long pauseMillis = 10;
            while (!done.await(pauseMillis += 1 + pauseMillis / 10, TimeUnit.MILLISECONDS)) {
              transaction.run();
            }
          });
      try {
        work.run();
      } finally {
        done.countDown();
        load.get();
      }
    }
  }

  /** Constraints, fences and DDL refuse many of the random writes. */
  private void attempt(Connection connection, String sql) {
    try {
      PlainJdbc.run(
          connection,
          connection instanceof org.mariadb.jdbc.Connection ? sql.replace("\\", "\\\\") : sql);
      count("statements", 1);
    } catch (SQLException e) {
      count("refused with class " + String.valueOf(e.getSQLState()).substring(0, 2), 1);
    }
  }

  private static Future<?> inBackground(Work work) {
    FutureTask<?> task =
        new FutureTask<>(() -> {
          work.run();
          return null;
        });
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private void define(String url, List<String> statements) throws SQLException {
    try (Connection connection = PlainJdbc.connect(url)) {
      define(connection, statements);
    }
  }

  private void define(Connection connection, List<String> statements) throws SQLException {
    for (int i = 0; i < statements.size(); ) {
      log.append(statements.get(i) + "\n");
      try {
        PlainJdbc.run(connection, statements.get(i));
        i++;
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).startsWith("40")) {
          throw e;
        }
      }
    }
  }
}
