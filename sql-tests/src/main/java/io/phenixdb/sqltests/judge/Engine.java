package io.phenixdb.sqltests.judge;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.sqltests.generator.Rendering;
import io.phenixdb.sqltests.generator.Sql;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.sqltests.reference.Reference;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A new database, with one session in verification mode. Confined to one thread. */
final class Engine implements AutoCloseable {
  /** A statement over a few rows that takes longer does not end. */
  private static final long TIMEOUT_MILLIS = 60_000;

  /** Closes the database and opens it again. */
  static final Sql REOPEN = Sql.of("/* Reopen the database. */").inPostgres(null);

  private final Map<Sql, Sql> replacements;
  private final @Nullable Folder folder;
  private Database database;
  private Session session;

  Engine(Setup setup, Map<Sql, Sql> replacements) {
    this.replacements = replacements;
    this.folder = setup.onDisk() ? new Folder() : null;
    open();
    if (setup.shards()) {
      require("ALTER DATABASE ADD SHARDS 3");
    }
    if (setup.tuned()) {
      require("ALTER SYSTEM SET auto_tune_thresholds = off");
      require("ALTER SYSTEM SET auto_tune = on");
    }
  }

  private void open() {
    DatabaseOptions options = DatabaseOptions.inMemory();
    if (folder != null) {
      StorageOptions files = StorageOptions.at(folder.path());
      options =
          new DatabaseOptions(
              files.with(files.operations().withJournal(JournalOptions.off().withChanges(true))),
              options.memoryBytes());
    }
    database = EmbeddedDatabase.open(options);
    JavaFunctions.register(database.functions());
    session = database.connect("tester");
    session.setOption("catalog_names", "postgresql");
    session.setOption("timezone", "UTC");
    session.setOption("verification", "on");
  }

  Reference reference() {
    return new Reference(session);
  }

  /** Runs a statement that cannot fail, and returns its rows. */
  List<List<String>> require(String sql) {
    Outcome outcome = Outcome.of(() -> session.prepare(sql).execute(List.of(), 0, 0));
    if (outcome.failed()) {
      throw new IllegalStateException(sql + ": " + outcome.error());
    }
    return outcome.rows();
  }

  /** Runs a statement. Its failure does not end an open transaction. */
  Outcome run(Sql sql, Way way) {
    if (sql.equals(REOPEN)) {
      database.close();
      open();
      return new Outcome("", Outcome.NO_COUNT, List.of(), Map.of());
    }
    perturb(way);
    return session.inTransaction() && !sql.equals(Trial.COMMIT)
        ? guarded(sql, way, true)
        : execute(sql, way);
  }

  /** Runs a modification, reads the tables, and rolls it back. */
  Outcome tried(Sql sql, Way way) {
    perturb(way);
    boolean own = !session.inTransaction();
    if (own) {
      require("BEGIN");
    }
    Outcome outcome = guarded(sql, way, false);
    if (own) {
      require("ROLLBACK");
    }
    return outcome;
  }

  private void perturb(Way way) {
    session.setOption("verification_seed", Integer.toString(way.seed()));
  }

  /** Adds the rules and operators that the statements have reached to a report. */
  void addCoverageTo(Report report) {
    perturb(Way.PLAIN);
    require("RESET ROLE");
    for (List<String> row : require("SELECT kind, name, times FROM sys.plan_coverage")) {
      report.add(row.get(0), row.get(1), Long.parseLong(row.get(2)));
    }
    for (List<String> row : require("SELECT outcome, reason FROM sys.decisions")) {
      boolean failed = row.getFirst().equals("failed");
      report.add(Report.DECISIONS, failed ? "failed: " + row.getLast() : row.getFirst());
    }
  }

  private Outcome guarded(Sql sql, Way way, boolean kept) {
    require("SAVEPOINT guard");
    Outcome outcome = execute(sql, way);
    if (!kept && !outcome.failed()) {
      outcome = outcome.with(contents());
    }
    if (!kept || outcome.failed()) {
      require("ROLLBACK TO SAVEPOINT guard");
    }
    require("RELEASE SAVEPOINT guard");
    return outcome;
  }

  /** The rows of the generated base tables. */
  Map<String, List<List<String>>> contents() {
    return reference().contents(name -> name.matches(".*\\.t\\d"));
  }

  private Outcome execute(Sql sql, Way way) {
    boolean prepared = way.preparation() == Way.Preparation.PARAMETERS;
    Rendering text =
        Rendering.of(
            sql, prepared ? Rendering.Reader.PREPARED : Rendering.Reader.ENGINE, replacements);
    return Outcome.of(() -> {
      PreparedStatement statement =
          way.preparation() == Way.Preparation.SHARED_PLAN
              ? session.prepareOnce(text.text())
              : session.prepare(text.text());
      return statement.execute(text.parameters(), 0, TIMEOUT_MILLIS);
    });
  }

  @Override
  public void close() {
    database.close();
    if (folder != null) {
      folder.close();
    }
  }
}
