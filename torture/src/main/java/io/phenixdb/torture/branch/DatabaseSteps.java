package io.phenixdb.torture.branch;

import io.phenixdb.torture.branch.ServerModel.Content;
import io.phenixdb.torture.branch.ServerModel.Step;
import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** The steps of one case of the {@link DatabasesCampaign}. Confined to one thread. */
final class DatabaseSteps {
  private static final String MAIN = "postgres";
  private static final int MAX_DATABASES = 11;
  private static final int MAX_KILL_MILLIS = 200;

  /** More than the transactions of a step, so that the rows of all databases differ. */
  private static final int ENTRIES_PER_STEP = 100_000;

  private final Host host;
  private final Random random;
  private final Path keyFile;
  private final Tally tally;
  private final ServerModel model = new ServerModel();
  private final List<String> log = new ArrayList<>();
  private int nextEntry;

  DatabaseSteps(Host host, Random random, Path keyFile, Tally tally) {
    this.host = host;
    this.random = random;
    this.keyFile = keyFile;
    this.tally = tally;
  }

  /** The steps so far. */
  List<String> log() {
    return log;
  }

  void begin() throws SQLException {
    for (String role :
        Stream.concat(ServerModel.USERS.stream(), ServerModel.GROUPS.stream()).toList()) {
      run("role", MAIN, "CREATE ROLE " + role);
    }
    fill(MAIN);
  }

  private void fill(String database) throws SQLException {
    run("table", database, "CREATE TABLE entry (n INT PRIMARY KEY)");
    model.databases.put(database, new Content(new ArrayList<>(), new TreeSet<>()));
  }

  void step(boolean kills) throws SQLException, IOException, InterruptedException {
    String database = anyDatabase();
    int choice = random.nextInt(30);
    if (choice < 6 && model.databases.size() < MAX_DATABASES) {
      create(database, choice < 4);
    } else if (choice == 6 && !database.equals(MAIN)) {
      run("drop", MAIN, "DROP DATABASE " + database + " WITH (FORCE)");
      model.databases.remove(database);
    } else if (choice < 11) {
      changeReaders(database);
    } else if (choice < 14) {
      renewGroup(database);
    } else if (choice == 14) {
      model.keepDays = 1 + random.nextInt(99);
      run("setting", database, "ALTER SYSTEM SET journal_keep_days = " + model.keepDays);
    } else if (choice == 15) {
      rotateKey(database);
    } else if (choice == 16) {
      restoreFromArchive(database);
    } else if (choice < 20 && kills) {
      kill(database);
    } else {
      transact(newStep(database), random.nextInt(4) > 0);
    }
    compare(anyDatabase());
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String anyDatabase() {
    return any(List.copyOf(model.databases.keySet()));
  }

  private void note(String step, String detail) {
    tally.count(step);
    log.add(step + " " + detail);
  }

  private void run(String step, String database, String... statements) throws SQLException {
    note(step, "in " + database + ": " + String.join("; ", statements));
    try (Connection connection = host.connect(database)) {
      Items.execute(connection, statements);
    }
  }

  /** The name of a dropped database is used again. */
  private void create(String template, boolean branches) throws SQLException {
    String name =
        Stream.iterate(1, n -> n + 1)
            .map(n -> "d" + n)
            .filter(each -> !model.databases.containsKey(each))
            .findFirst()
            .orElseThrow();
    if (branches) {
      run("branch", anyDatabase(), "CREATE DATABASE " + name + " TEMPLATE " + template);
      model.databases.put(name, model.content(template).copy());
    } else {
      run("database", template, "CREATE DATABASE " + name);
      fill(name);
    }
  }

  /** The last group is never granted anything, so that it can always be dropped. */
  private void changeReaders(String database) throws SQLException {
    Set<String> readers = model.content(database).readers();
    String group = any(ServerModel.GROUPS.subList(0, ServerModel.GROUPS.size() - 1));
    if (readers.remove(group)) {
      run("privilege", database, "REVOKE SELECT ON entry FROM " + group);
    } else {
      readers.add(group);
      run("privilege", database, "GRANT SELECT ON entry TO " + group);
    }
  }

  private void renewGroup(String database) throws SQLException {
    String group = any(ServerModel.GROUPS);
    boolean dropped = true;
    try {
      run("drop role", database, "DROP ROLE " + group);
      run("role", anyDatabase(), "CREATE ROLE " + group);
    } catch (SQLException e) {
      if (!"2BP01".equals(e.getSQLState())) {
        throw e;
      }
      dropped = false;
    }
    ServerModel.require(database, "DROP ROLE " + group, model.renew(group), dropped);
  }

  private Step newStep(String database) {
    String group = any(ServerModel.GROUPS);
    String user = any(ServerModel.USERS);
    nextEntry += ENTRIES_PER_STEP;
    return new Step(database, group, user, !model.isMember(group, user), nextEntry);
  }

  private void transact(Step step, boolean commits) throws SQLException {
    note(commits ? "commit" : "rollback", step.toString());
    try (Connection connection = host.connect(step.database())) {
      connection.setAutoCommit(false);
      Items.execute(connection, step.statements());
      if (commits) {
        connection.commit();
        model.commit(step);
      } else {
        connection.rollback();
      }
    }
  }

  private void restart() throws SQLException, IOException, InterruptedException {
    note("restart", "of all");
    host.close();
    host.start();
  }

  private void rotateKey(String database) throws SQLException, IOException, InterruptedException {
    byte[] key = new byte[32];
    random.nextBytes(key);
    String line = HexFormat.of().formatHex(key) + "\n";
    Files.writeString(keyFile, Files.readString(keyFile) + line);
    run("key rotation", database, "ALTER DATABASE ROTATE ENCRYPTION KEY");
    Files.writeString(keyFile, line);
    restart();
    compareAll();
  }

  /** All databases get a new archive, and one is restored with the commits since its backup. */
  private void restoreFromArchive(String database)
      throws SQLException, IOException, InterruptedException {
    Path folder = Files.createDirectory(keyFile.resolveSibling("restore" + log.size()));
    Path archive = folder.resolve("archive");
    run("archive", anyDatabase(), "ALTER SYSTEM SET log_archive = '" + archive + "'");
    restart();
    run("backup", database, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    for (String each : List.of(anyDatabase(), database, anyDatabase())) {
      transact(newStep(each), true);
      run("checkpoint", each, "CHECKPOINT");
    }
    restart();
    transact(newStep(database), true);
    Path directory =
        keyFile.resolveSibling(database.equals(MAIN) ? "db" : "db/databases/" + database);
    run(
        "restore",
        database,
        "RESTORE DATABASE FROM '%s' TO '%s' WITH (log = '%s', log_archive = '%s')"
            .formatted(
                folder.resolve("backup"),
                folder.resolve("copy"),
                directory.resolve("wal"),
                archive));
    try (Connection copy = DriverManager.getConnection(host.embeddedUrl(folder.resolve("copy")))) {
      model.compare(database, copy);
    }
  }

  /** Kills the server while a database grants and revokes a membership again and again. */
  private void kill(String database) throws SQLException, IOException, InterruptedException {
    Step first = newStep(database);
    note("kill", "during " + first);
    List<Step> acknowledged = new CopyOnWriteArrayList<>();
    CountDownLatch underWay = new CountDownLatch(1);
    Thread writer =
        Thread.ofPlatform().start(() -> commitUntilKilled(first, acknowledged, underWay));
    underWay.await();
    if (writer.join(Duration.ofMillis(1 + random.nextInt(MAX_KILL_MILLIS)))
        || acknowledged.isEmpty()) {
      throw new AssertionError("a transaction in " + database + " failed before the kill");
    }
    host.close();
    writer.join();
    tally.count(
        "kill with borrowed roles", Files.exists(keyFile.resolveSibling("db/ROLES.json")) ? 1 : 0);
    host.start();
    acknowledged.forEach(model::commit);
    Step open = acknowledged.getLast().next();
    try (Connection connection = host.connect(database)) {
      if (!Items.query(connection, "SELECT n FROM entry WHERE n = " + open.entry()).isEmpty()) {
        model.commit(open);
      }
    }
    compareAll();
  }

  private void commitUntilKilled(Step first, List<Step> acknowledged, CountDownLatch underWay) {
    try (Connection connection = host.connect(first.database())) {
      connection.setAutoCommit(false);
      for (Step step = first; ; step = step.next()) {
        Items.execute(connection, step.statements());
        connection.commit();
        acknowledged.add(step);
        underWay.countDown();
      }
    } catch (SQLException killed) {
      underWay.countDown(); // The caller finds out what has come of the last transaction.
    }
  }

  private void compare(String database) throws SQLException {
    tally.count("comparison");
    try (Connection connection = host.connect(database)) {
      model.compare(database, connection);
    }
  }

  void compareAll() throws SQLException {
    for (String database : model.databases.keySet()) {
      compare(database);
    }
  }
}
