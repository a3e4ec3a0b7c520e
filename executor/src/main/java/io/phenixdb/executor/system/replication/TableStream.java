package io.phenixdb.executor.system.replication;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.changes.ChangePairs;
import io.phenixdb.executor.operator.changes.ChangedRow;
import io.phenixdb.executor.system.postgres.SentRelation;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Publication.Action;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.engine.PublishedTable.Shape;
import io.phenixdb.storage.transaction.journal.LazyBatches;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the net changes of one commit to one table, deletes first, in an order in which a
 * subscriber's unique keys hold after each of them.
 */
record TableStream(
    PublicationFeed.Table source,
    Set<Action> actions,
    Function<Shape, SentTable> tables,
    ExecutionContext context) {
  /** Beyond so many removed rows, values are assumed to move between rows. */
  private static final int MAX_COMPARED_ROWS = 1 << 18;

  void send(ChangeSink sink) {
    PublishedTable definition = source.definition();
    TableChanges changes = source.changes();
    if (definition.truncated() || definition.former() != null) {
      if (!definition.truncated() && definition.former() instanceof Shape former) {
        send(former, new TableChanges(changes.tableId(), changes.removed(), List.of()), sink);
      }
      send(
          definition.shape(),
          new TableChanges(changes.tableId(), List.of(), changes.added()),
          sink);
    } else {
      send(definition.shape(), changes, sink);
    }
  }

  private void send(Shape shape, TableChanges changes, ChangeSink sink) {
    SentTable sent = tables.apply(shape);
    SentRelation relation = sent.relation();
    RowTexts texts = sent.texts();
    boolean sendsOld = shape.key().isEmpty() && !changes.added().isEmpty();
    new ChangePairs(
            this,
            shape.table(),
            pairingKey(shape, changes),
            row -> sendsOld ? RowTexts.pack(texts.of(row)) : null,
            context)
        .forEach(
            changes,
            change -> {
              if (actions.contains(Action.valueOf(change.kind().name()))) {
                List<@Nullable String> row = texts.of(change.row());
                switch (change.kind()) {
                  case INSERT -> sink.insert(relation, row);
                  case DELETE -> sink.delete(relation, row);
                  case UPDATE ->
                      sink.update(
                          relation,
                          change.before() instanceof String old ? RowTexts.unpack(old) : null,
                          row);
                }
              }
            });
  }

  /**
   * The columns that an update leaves as they are. If a unique value moves from one row to another,
   * no order of updates need be valid, so the rows that change such a value are deleted and
   * inserted.
   */
  private List<Integer> pairingKey(Shape shape, TableChanges changes) {
    TableDefinition table = shape.table();
    List<Integer> key = shape.key().isEmpty() ? ChangePairs.primaryKey(table) : shape.key();
    if (key.isEmpty()
        || table.keyCount() < 2
        || changes.removed().isEmpty()
        || LazyBatches.countRows(changes.added()) < 2) {
      return key;
    }
    Set<Integer> columns = new LinkedHashSet<>(key);
    for (KeyDefinition unique : table.keys()) {
      if (!unique.columns().containsAll(key) && moves(unique.columns(), key, table, changes)) {
        columns.addAll(unique.columns());
      }
    }
    return List.copyOf(columns);
  }

  /** Whether an added row may have the unique value that another row had before. */
  private boolean moves(
      List<Integer> unique, List<Integer> key, TableDefinition table, TableChanges changes) {
    if (LazyBatches.countRows(changes.removed()) > MAX_COMPARED_ROWS) {
      return true;
    }
    Map<Long, Long> holders = new HashMap<>();
    for (ChangedRow row : ChangedRow.of(table, changes.removed())) {
      if (hasValues(row, unique)) {
        holders.put(hash(row, table, unique), hash(row, table, key));
      }
    }
    for (ChangedRow row : ChangedRow.of(table, changes.added())) {
      if (holders.get(hash(row, table, unique)) instanceof Long holder
          && holder != hash(row, table, key)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasValues(ChangedRow row, List<Integer> ordinals) {
    return ordinals.stream()
        .allMatch(ordinal ->
            row.columns()[ordinal] instanceof ColumnVector column && !column.isNull(row.index()));
  }

  private static long hash(ChangedRow row, TableDefinition table, List<Integer> ordinals) {
    return UUID.nameUUIDFromBytes(
            ChangePairs.keyText(row, table, ordinals).getBytes(StandardCharsets.UTF_8))
        .getLeastSignificantBits();
  }
}
