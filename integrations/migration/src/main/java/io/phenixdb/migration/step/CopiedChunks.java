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
  private final List<Cascade> cascades;
  private final Map<Table, List<KeyRange>> copied = new HashMap<>();

  CopiedChunks(SqlConnection session, List<Table> tables, List<Cascade> cascades)
      throws SQLException {
    this.applier = new ChangeApplier(session, tables, List.of(), (_, strings) -> strings);
    this.state = new MigrationState(session);
    this.cascades = cascades;
    Map<String, List<MigrationState.Chunk>> done =
        state.chunks().stream()
            .filter(MigrationState.Chunk::done)
            .collect(Collectors.groupingBy(MigrationState.Chunk::table));
    for (Table table : tables) {
      copied.put(
          table,
          done.getOrDefault(table.source().sql(), List.of()).stream()
              .map(MigrationState.Chunk::range)
              .toList());
    }
  }

  private boolean isCopied(Table table, Row row) {
    return copied.getOrDefault(table, List.of()).stream()
        .anyMatch(range -> range.contains(table, row));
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

    for (Cascade cascade : cascades) {
      if (cascade.actionFor(change) != Cascade.Action.NONE) {
        discardWithDescendants(cascade.child());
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
  private void discardWithDescendants(TableName name) throws SQLException {
    Set<TableName> affected = Cascades.withDescendants(Set.of(name), cascades);
    for (Table table : List.copyOf(copied.keySet())) {
      if (affected.contains(table.source())) {
        discard(table);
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
