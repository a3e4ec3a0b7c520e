package io.phenixdb.migration.step;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.destination.BulkLoader;
import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Snapshot;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * The step copy. It can be killed at any moment and run again.
 *
 * <ol>
 *   <li>One transaction creates the state, the types and the tables with their primary keys.
 *   <li>The source starts to keep its changes, and gives a snapshot with its position.
 *   <li>Chunks that an earlier run has copied are brought to that position.
 *   <li>Workers copy the other chunks. Each commits together with its mark in the state.
 *   <li>Indexes, constraints, views and triggers are created, and the sequences are set.
 * </ol>
 */
final class Copy {
  private static final Set<String> DUPLICATE = Set.of("42P06", "42P07", "42710", "42723");

  private final Migration migration;
  private final Options options;
  private final SqlConnection control;
  private final MigrationState state;
  private final Map<String, Table> tables = new HashMap<>();
  private final LongAdder copiedRows = new LongAdder();
  private final long startNanos = System.nanoTime();

  Copy(Migration migration, Options options) {
    this.migration = migration;
    this.options = options;
    this.control = migration.target().control();
    this.state = migration.state();
    migration.tables().forEach(table -> tables.put(table.source().sql(), table));
  }

  /** Begins a migration in a target that has none of the plan's tables. */
  static Migration begin(Steps steps, Plan plan, boolean followed) throws SQLException {
    plan.requireEssentials(steps.options().excluded());
    Target target = steps.target();
    for (Table table : plan.tables()) {
      if (target.has(table.target())) {
        throw new MigrationException(
            "the target already has a table %s. Copy into an empty database; the step verify compares existing tables."
                .formatted(table.target()));
      }
    }
    String name =
        "phenix_migration_" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    MigrationState.Status status =
        new MigrationState.Status(
            name,
            steps.source().identity(),
            MigrationState.Phase.COPYING,
            followed,
            Snapshot.NO_POSITION);
    Set<String> excluded = steps.options().excluded();
    Baseline baseline = Baseline.of(plan.schema(), excluded);
    Migration migration =
        new Migration(steps, status, plan, baseline, Drift.of(baseline, plan.schema(), excluded));
    List<String> undo = followed ? migration.changeLog().undoStatements() : List.of();
    SqlConnection control = target.control();
    control.transaction(() -> {
      MigrationState state = migration.state();
      state.create(status);
      state.add(MigrationState.Note.AS_TEXT, steps.options().asText());
      state.add(MigrationState.Note.EXCLUDED, steps.options().excluded());
      baseline.store(state);
      state.add(MigrationState.Note.UNDO_CHANGE_LOG, undo);
      for (Definition definition : plan.early()) {
        control.execute(definition.sql());
      }
      for (Table table : plan.tables()) {
        create(table, control);
      }
    });
    return migration;
  }

  static void create(Table table, SqlConnection control) throws SQLException {
    control.execute(table.definition());
    for (Table.Partition partition : table.partitions()) {
      control.execute(partition.sql());
    }
  }

  /** Creates an object, unless the target has one of its name. */
  static void createIfAbsent(Definition definition, SqlConnection control) throws SQLException {
    try {
      control.execute(definition.sql());
    } catch (SQLException e) {
      if (!DUPLICATE.contains(String.valueOf(e.getSQLState()))) {
        throw e;
      }
    }
  }

  void run() throws SQLException {
    List<MigrationState.Chunk> chunks = state.chunks();
    if (chunks.isEmpty()
        || state.has(MigrationState.Note.UNFOLLOWED)
        || !chunks.stream().allMatch(MigrationState.Chunk::done)) {
      copyRows(chunks.stream().anyMatch(MigrationState.Chunk::done));
    }
    createLateDefinitions();
    migration.copySequences();
    state.enter(MigrationState.Phase.COPIED);
    long rows = state.chunks().stream().mapToLong(MigrationState.Chunk::estimatedRows).sum();
    migration
        .out()
        .printf(
            Locale.ROOT, "copied: %d tables, %d rows in %.1f s%n", tables.size(), rows, seconds());
  }

  private void copyRows(boolean resumed) throws SQLException {
    boolean followed = migration.status().followed();
    if (followed && !resumed) {
      state.advance(migration.position(), migration.changeLog().start());
    } else if (followed && state.has(MigrationState.Note.UNFOLLOWED)) {
      migration.changeLog().cover();
    }
    if (followed && resumed) {
      Replay.prepareSnapshot(migration);
    }
    try (Snapshot snapshot =
        migration.source().snapshot(migration.tables(), options.jobs(), followed)) {
      control.transaction(() -> split(snapshot));
      if (followed && resumed) {
        Replay.catchUp(migration, snapshot.position());
      } else if (followed) {
        state.advance(migration.position(), snapshot.position());
      } else if (resumed) {
        migration
            .out()
            .println(
                "warning: the rest comes from a new snapshot. If the source has changed, the step verify finds the differences.");
      }
      state.clear(MigrationState.Note.UNFOLLOWED);
      copyChunks(snapshot);
    }
    // This could wait behind DDL that the snapshot blocks, so it comes afterwards.
    migration.requireUnaltered();
  }

  private void split(Snapshot snapshot) throws SQLException {
    Set<String> split =
        state.chunks().stream().map(MigrationState.Chunk::table).collect(Collectors.toSet());
    for (Table table : migration.tables()) {
      if (split.contains(table.source().sql())) {
        continue;
      }
      Snapshot.Reader reader = snapshot.readerOf(table);
      long rows = reader.estimateRows(table);
      Column column = KeyRange.column(table);
      List<KeyRange> ranges = List.of(KeyRange.ALL);
      if (column != null && rows > options.chunkRows()) {
        Row bounds = reader.bounds(table, column);
        if (bounds.get(0) != null) {
          ranges =
              KeyRange.split(
                  KeyRange.number(column, bounds.text(0)),
                  KeyRange.number(column, bounds.text(1)),
                  Math.ceilDiv(rows, options.chunkRows()));
        }
      }
      for (KeyRange range : ranges) {
        state.addChunk(table, range, rows / ranges.size());
      }
    }
  }

  private void copyChunks(Snapshot snapshot) throws SQLException {
    List<MigrationState.Chunk> all = state.chunks();
    // The largest go first, so that no worker is left alone with one at the end.
    List<MigrationState.Chunk> pending =
        all.stream()
            .filter(chunk -> !chunk.done())
            .sorted(Comparator.comparingLong(chunk -> -chunk.estimatedRows()))
            .toList();
    long expected = pending.stream().mapToLong(MigrationState.Chunk::estimatedRows).sum();
    migration
        .out()
        .printf(
            Locale.ROOT,
            "copying %d of %d chunks with %d connections%n",
            pending.size(),
            all.size(),
            snapshot.readers().size());
    Runnable progress =
        () ->
            migration
                .out()
                .printf(
                    Locale.ROOT,
                    "  %d of about %d rows, %.0f rows/s%n",
                    copiedRows.sum(),
                    Math.max(expected, copiedRows.sum()),
                    copiedRows.sum() / seconds());
    List<MigrationState.Chunk> first =
        snapshot.locked() instanceof Snapshot.Locked locked
            ? pending.stream()
                .filter(chunk -> locked.tables().contains(tables.get(chunk.table())))
                .toList()
            : List.of();
    if (snapshot.locked() instanceof Snapshot.Locked locked) {
      copyChunks(List.of(locked.reader()), first, progress);
      locked.reader().close();
    }
    copyChunks(
        snapshot.readers(),
        pending.stream().filter(chunk -> !first.contains(chunk)).toList(),
        progress);
  }

  private void copyChunks(
      List<Snapshot.Reader> readers, List<MigrationState.Chunk> pending, Runnable progress)
      throws SQLException {
    List<Worker> workers = new ArrayList<>();
    try {
      for (Snapshot.Reader reader : readers) {
        workers.add(new Worker(reader, migration.target().connectAsReplica()));
      }
      Parallel.run(workers, pending, this::copyChunk, progress);
    } finally {
      workers.forEach(worker -> worker.session().close());
    }
  }

  private record Worker(Snapshot.Reader reader, SqlConnection session) {}

  private void copyChunk(Worker worker, MigrationState.Chunk chunk) throws SQLException {
    Table table = requireNonNull(tables.get(chunk.table()));
    SqlConnection session = worker.session();
    try {
      session.transaction(() -> {
        BulkLoader loader = new BulkLoader(session, table, copiedRows::add);
        worker.reader().read(table, chunk.range(), loader);
        new MigrationState(session).complete(chunk, loader.finish());
      });
    } catch (SQLException e) {
      throw new MigrationException(
          "copying table %s failed: %s".formatted(table.source(), MigrationException.reason(e)), e);
    }
  }

  /** Continues after a failure, so that one run names all definitions that the rows violate. */
  private void createLateDefinitions() throws SQLException {
    Set<String> created = Set.copyOf(state.notes(MigrationState.Note.CREATED));
    List<Definition> pending =
        migration.plan().late().stream().filter(each -> !created.contains(each.sql())).toList();
    migration
        .out()
        .printf(
            Locale.ROOT, "creating %d indexes, constraints and other objects%n", pending.size());
    boolean mayExist =
        state.has(MigrationState.Note.RECOPIED) || state.has(MigrationState.Note.ADOPTED);
    List<String> failures = new ArrayList<>();
    for (Definition definition : pending) {
      try {
        control.transaction(() -> {
          if (mayExist) {
            createIfAbsent(definition, control);
          } else {
            control.execute(definition.sql());
          }
          state.add(MigrationState.Note.CREATED, List.of(definition.sql()));
        });
      } catch (SQLException e) {
        if (MigrationException.isConnectionFailure(e)) {
          throw e;
        }
        failures.add(definition + ": " + MigrationException.reason(e));
      }
    }
    if (!failures.isEmpty()) {
      throw new MigrationException(
          "the rows are copied, but these objects cannot be created. Run copy again with --exclude NAME to do without one.\n  "
              + String.join("\n  ", failures));
    }
  }

  private double seconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
