package io.phenixdb.migration.step;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.destination.ChangeApplier;
import io.phenixdb.migration.destination.ChangeSink;
import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies changes to the chunks that an interrupted copy has completed, and drops the others: the
 * next snapshot has those. Where a change cannot be applied to a part of a table, the table is
 * emptied and copied again. Confined to one thread.
 */
final class CopiedChunks implements ChangeSink {
  private final ChangeApplier applier;
  private final MigrationState state;
  private final Plan plan;
  private final Map<Table, List<KeyRange>> copied = new HashMap<>();

  CopiedChunks(SqlConnection session, Plan plan) throws SQLException {
    this.applier = new ChangeApplier(session, plan.tables(), List.of());
    this.state = new MigrationState(session);
    this.plan = plan;
    Map<String, List<MigrationState.Chunk>> done =
        state.chunks().stream()
            .filter(MigrationState.Chunk::done)
            .collect(Collectors.groupingBy(MigrationState.Chunk::table));
    for (Table table : plan.tables()) {
      copied.put(
          table,
          done.getOrDefault(table.source().sql(), List.of()).stream()
              .map(MigrationState.Chunk::range)
              .toList());
    }
  }

  private boolean isCopied(Table table, Row row) {
    return requireNonNull(copied.get(table)).stream().anyMatch(range -> range.contains(table, row));
  }

  @Override
  public void apply(Change change) throws SQLException {
    Table table = change.table();
    switch (change) {
      case Change.Insert insert when isCopied(table, insert.row()) -> applier.apply(change);
      case Change.Delete delete when isCopied(table, delete.before()) -> applier.apply(change);
      case Change.Insert _, Change.Delete _ -> {}
      case Change.Update update -> update(update);
      case Change.Truncate _ -> applier.apply(change);
    }
    Set<TableName> affected = new HashSet<>();
    for (Cascade cascade : plan.cascades()) {
      if (cascade.actionFor(change) != Cascade.Action.NONE) {
        discardWithDescendants(cascade.child(), affected);
      }
    }
  }

  private void update(Change.Update update) throws SQLException {
    Table table = update.table();
    boolean from = isCopied(table, update.before());
    boolean to = isCopied(table, update.after());
    if (from) {
      applier.apply(to ? update : new Change.Delete(table, update.before(), false));
    } else if (to && update.omitted().isEmpty()) {
      applier.apply(new Change.Insert(table, update.after()));
    } else if (to) {
      discard(table);
    }
  }

  /** A referential action can pass through rows that the target does not have yet. */
  private void discardWithDescendants(TableName name, Set<TableName> affected) throws SQLException {
    if (!affected.add(name)) {
      return;
    }
    for (Table table : plan.tables()) {
      if (table.source().equals(name)) {
        discard(table);
      }
    }
    for (Cascade cascade : plan.cascades()) {
      if (cascade.parent().equals(name) && cascade.isActive()) {
        discardWithDescendants(cascade.child(), affected);
      }
    }
  }

  private void discard(Table table) throws SQLException {
    if (!requireNonNull(copied.put(table, List.of())).isEmpty()) {
      applier.apply(new Change.Truncate(table, table.target()));
      state.reopenChunks(table);
    }
  }

  @Override
  public void flush() throws SQLException {
    applier.flush();
  }
}
