package io.phenixdb.server.launch;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.database.KeylessCheck;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code check DIR}: verifies a database and lists its pending migrations, without changing it. The
 * exit code is 1 when something is wrong with it.
 */
final class CheckCommand {
  private CheckCommand() {}

  static int run(List<String> arguments) {
    if (arguments.size() != 1) {
      System.err.println("usage: ./phenix check DIR");
      return 2;
    }
    Path directory = Path.of(arguments.getFirst());
    DatabaseOptions options = existing(directory);
    try {
      String noKey = KeylessCheck.missingKey(options.storage(), directory);
      return noKey == null ? check(options) : checkWithoutKey(directory, noKey);
    } catch (DatabaseException e) {
      System.err.println("phenix: [" + e.state().code() + "] " + e.getMessage());
      return 1;
    }
  }

  /** Lets an operator verify files without being able to decrypt them. */
  private static int checkWithoutKey(Path directory, String noKey) {
    KeylessCheck.Report report = KeylessCheck.run(directory);
    System.out.println("only checksums are verified: " + noKey);
    report.problems().forEach(System.out::println);
    System.out.printf(
        "%s files and %s records of the log verified without the key: %s%n",
        report.files(), report.logRecords(), found(report.problems().size()));
    return report.problems().isEmpty() ? 0 : 1;
  }

  private static String found(int problems) {
    return problems == 0 ? "no problems" : problems + " problems";
  }

  private static int check(DatabaseOptions options) {
    try (Database database = EmbeddedDatabase.open(options)) {
      CheckReport report = database.engine().check();
      for (String name : database.databases().names()) {
        String prefix = name.equals(database.name()) ? "" : "database " + name + ": ";
        database
            .sibling(name)
            .pendingMigrations()
            .forEach(line -> System.out.println(prefix + line));
      }
      report.problems().forEach(System.out::println);
      System.out.printf(
          "%s blocks, %s rows and %s index entries verified: %s%n",
          report.blocksVerified(),
          report.rowsVerified(),
          report.indexEntriesVerified(),
          found(report.problems().size()));
      return report.clean() ? 0 : 1;
    }
  }

  private static DatabaseOptions existing(Path directory) {
    DatabaseOptions defaults = DatabaseOptions.at(directory);
    StorageOptions storage = defaults.storage();
    StorageOptions existing =
        new StorageOptions(
            storage.directory(),
            false,
            storage.durability(),
            storage.groupMillis(),
            storage.segmentRows(),
            storage.coldDirectory(),
            false,
            storage.clock());
    return new DatabaseOptions(existing.forReading(), defaults.memoryBytes());
  }
}
