package io.phenixdb.executor.session.group;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.database.TurnedClock;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A server in a directory without background work, which keeps four idle databases open. */
final class TestServer implements AutoCloseable {
  static final String MAIN = "postgres";

  final TurnedClock clock = new TurnedClock();
  final Path directory;
  private Database main;

  TestServer(Path directory) {
    this(directory, UnaryOperator.identity());
  }

  TestServer(Path directory, UnaryOperator<StorageOptions> change) {
    this.directory = directory;
    this.main = open(change);
  }

  private Database open(UnaryOperator<StorageOptions> change) {
    StorageOptions storage =
        new StorageOptions(directory, true, Durability.OFF, 10, 131_072, null, false, clock)
            .with(new HotMemory(16 << 20, HotMemory.Overflow.FREEZE));
    return EmbeddedDatabase.open(
        new DatabaseOptions(change.apply(storage), DatabaseOptions.at(directory).memoryBytes()));
  }

  Database main() {
    return main;
  }

  void restart() {
    main.close();
    main = open(UnaryOperator.identity());
  }

  Session connect(String database, String user) {
    return main.sibling(database).connect(user);
  }

  /** Runs statements as a superuser, in one session. */
  void run(String database, String... statements) {
    try (Session session = connect(database, "")) {
      Stream.of(statements).forEach(sql -> Sessions.run(session, sql));
    }
  }

  /** The first column of a query, as texts. */
  List<String> column(String database, String query) {
    try (Session session = connect(database, "")) {
      return Sessions.rows(session, query).stream().map(row -> "" + row.getFirst()).toList();
    }
  }

  String value(String database, String query) {
    return String.join(",", column(database, query));
  }

  boolean isOpen(String database) {
    return ((OtherDatabase) main.sibling(database)).ifOpen() != null;
  }

  List<String> openDatabases() {
    return main.databases().names().stream().skip(1).filter(this::isOpen).toList();
  }

  /** Lets the idle time pass, and runs the task that opens and closes databases. */
  void idle() {
    clock.now = clock.now.plus(IdleDatabases.IDLE_TIME);
    ((DatabaseGroup) main.databases()).idle().run();
  }

  /** Copies the files as a kill of the process would leave them. */
  Path crashInto(Path parent) throws IOException {
    main.engine().sync();
    openDatabases().forEach(name -> main.sibling(name).engine().sync());
    Path copy = Files.createDirectories(parent).resolve(directory.getFileName());
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(directory.relativize(file)));
      }
    }
    return copy;
  }

  @Override
  public void close() {
    main.close();
  }
}
