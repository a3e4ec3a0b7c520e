package io.phenixdb.torture.branch;

import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The steps of one case of the {@link BranchCampaign}, and its model. Confined to one thread. */
final class BranchSteps {
  /** The name that every server knows its main database by. */
  private static final String MAIN = "postgres";

  private static final int MAX_DATABASES = 5;
  private static final int MAX_KILL_MILLIS = 150;

  private final Host host;
  private final BranchCampaign.Setup setup;
  private final Random random;
  private final Path work;
  private final Tally tally;
  private final Map<String, List<Change>> histories = new TreeMap<>();
  private final List<String> log = new ArrayList<>();
  private int versions;

  BranchSteps(Host host, BranchCampaign.Setup setup, Random random, Path work, Tally tally) {
    this.host = host;
    this.setup = setup;
    this.random = random;
    this.work = work;
    this.tally = tally;
  }

  /** The steps so far. */
  List<String> log() {
    return log;
  }

  void begin() throws SQLException {
    try (Connection connection = host.connect(MAIN)) {
      Items.create(connection, setup.vectorMethod(), setup.sharded());
    }
    histories.put(MAIN, new ArrayList<>());
    write(MAIN, new Change(Change.Kind.REPLACE, 0, Change.IDS - 1, ++versions));
  }

  void step() throws SQLException, IOException, InterruptedException {
    String database = List.copyOf(histories.keySet()).get(random.nextInt(histories.size()));
    boolean stored = setup.host() != Host.Kind.MEMORY;
    int choice = random.nextInt(20);
    if (choice < 6 && histories.size() < MAX_DATABASES) {
      branch(database, choice < 4);
    } else if (choice < 8 && !database.equals(MAIN)) {
      run("drop", MAIN, "DROP DATABASE " + database + " WITH (FORCE)");
      histories.remove(database);
      compareAll();
    } else if (choice < 11) {
      run("compaction", database, "CHECKPOINT");
    } else if (choice < 13) {
      String tier = choice == 11 ? "COLD" : List.of("HOT", "WARM", "COLD").get(random.nextInt(3));
      run(
          "tier move",
          database,
          "ALTER TABLE shop.item SET TIER " + tier + " WHERE id < " + random.nextInt(Change.IDS));
    } else if (choice == 13 && stored) {
      backUp(database);
    } else if (choice == 14 && stored) {
      restart(database);
    } else {
      write(database, newChange());
    }
  }

  private Change newChange() {
    return Change.random(random, ++versions);
  }

  private List<Change> history(String database) {
    return Objects.requireNonNull(histories.get(database));
  }

  private void note(String step, String detail) {
    tally.count(step);
    log.add(step + " " + detail);
  }

  private void run(String step, String database, String sql) throws SQLException {
    note(step, "in " + database + ": " + sql);
    try (Connection connection = host.connect(database)) {
      Items.execute(connection, sql);
    }
  }

  private void write(String database, Change change) throws SQLException {
    note("write", "in " + database + ": " + change);
    try (Connection connection = host.connect(database)) {
      connection.setAutoCommit(false);
      change.commit(connection);
    }
    history(database).add(change);
  }

  /** The name of a dropped database is used again. */
  private String freeName() {
    return Stream.iterate(1, n -> n + 1)
        .map(n -> "b" + n)
        .filter(name -> !histories.containsKey(name))
        .findFirst()
        .orElseThrow();
  }

  private void branch(String template, boolean written) throws SQLException, InterruptedException {
    String name = freeName();
    List<Change> history = history(template);
    Writer writer = written ? new Writer(host, template, history, this::newChange) : null;
    int before = writer == null ? history.size() : writer.acknowledged();
    run("branch", MAIN, "CREATE DATABASE " + name + " TEMPLATE " + template);
    if (writer != null && writer.stop() instanceof SQLException failure) {
      throw failure;
    }
    adopt(name, history, before);
    compare(name);
  }

  /** A database must have the first changes of a history, and at least so many of them. */
  private void adopt(String database, List<Change> history, int atLeast) throws SQLException {
    try (Connection connection = host.connect(database)) {
      int changes = Items.changes(connection);
      if (changes < atLeast || changes > history.size()) {
        throw new AssertionError(
            "%s has %s changes, not %s to %s"
                .formatted(database, changes, atLeast, history.size()));
      }
      histories.put(database, new ArrayList<>(history.subList(0, changes)));
    }
  }

  private void backUp(String database) throws SQLException {
    Path backup = work.resolve("backup" + log.size());
    Path restored = work.resolve("restored" + log.size());
    run("backup", database, "BACKUP DATABASE TO '" + backup + "'");
    run("restore", database, "RESTORE DATABASE FROM '" + backup + "' TO '" + restored + "'");
    try (Connection connection = DriverManager.getConnection(host.embeddedUrl(restored))) {
      Items.compare(connection, history(database), random);
    }
  }

  private void restart(String database) throws SQLException, IOException, InterruptedException {
    if (setup.host() == Host.Kind.SERVER) {
      kill(database);
    } else {
      note("restart", "of all");
      host.close();
      host.start();
    }
    compareAll();
  }

  /** Kills the server while a database is written, and is branched again and again. */
  private void kill(String template) throws SQLException, IOException, InterruptedException {
    note("kill", "while " + template + " is branched");
    String name = freeName();
    List<Change> history = history(template);
    Writer writer = new Writer(host, template, history, this::newChange);
    int before = writer.acknowledged();
    Connection connection = host.connect(MAIN);
    Thread brancher =
        Thread.ofPlatform().start(() -> branchUntilKilled(connection, name, template));
    var _ = brancher.join(Duration.ofMillis(1 + random.nextInt(MAX_KILL_MILLIS)));
    boolean failedEarly = !brancher.isAlive();
    host.close();
    brancher.join();
    var _ = writer.stop();
    if (failedEarly) {
      throw new AssertionError("branching " + template + " failed before the kill");
    }
    host.start();
    adopt(template, history, writer.acknowledged());
    try (Connection main = host.connect(MAIN)) {
      if (Items.query(main, "SELECT datname FROM pg_database").contains(name)) {
        adopt(name, history(template), before);
      }
    }
  }

  private static void branchUntilKilled(Connection connection, String name, String template) {
    try (connection) {
      while (true) {
        Items.execute(
            connection,
            "CREATE DATABASE " + name + " TEMPLATE " + template,
            "DROP DATABASE " + name);
      }
    } catch (SQLException killed) {
      // The caller finds out what has come of the last statement.
    }
  }

  private void compare(String database) throws SQLException {
    note("comparison", "of " + database);
    try (Connection connection = host.connect(database)) {
      Items.compare(connection, history(database), random);
    }
  }

  void compareAll() throws SQLException {
    for (String database : histories.keySet()) {
      compare(database);
    }
  }
}
