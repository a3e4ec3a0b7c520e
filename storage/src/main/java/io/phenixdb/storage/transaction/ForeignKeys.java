package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnBuilder;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.NullColumns;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.read.ScanStatistics;
import io.phenixdb.storage.transaction.ConstraintScope.KeyLookup;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Foreign keys at a statement's end: referential actions for rows that were ended, then a
 * referenced row for every new one. Those that are deferred are checked at the transaction's end;
 * what they do to other rows, they do at once. Confined to the transaction's thread.
 */
final class ForeignKeys {
  private final EngineTransaction transaction;
  private final ConstraintScope scope;

  /**
   * The keys of a check of all that the transaction has written; null at the end of a statement.
   */
  private @Nullable Predicate<Reference> rechecked;

  ForeignKeys(EngineTransaction transaction) {
    this.transaction = transaction;
    this.scope = transaction.scope();
  }

  /** A foreign key with both of its tables. */
  record Reference(TableDefinition child, ForeignKeyDefinition key, TableDefinition parent) {

    /** The parent's unique key, whose column order may differ from the foreign key's. */
    KeyDefinition parentKey() {
      for (KeyDefinition candidate : parent.keys()) {
        if (candidate.columns().size() == key.referencedColumns().size()
            && candidate.columns().containsAll(key.referencedColumns())) {
          return candidate;
        }
      }
      throw new IllegalStateException("no key of " + parent.name() + " for " + key.name());
    }

    KeyLookup parents(ConstraintScope scope) {
      return scope.lookup(parent, parentKey().columns());
    }

    KeyLookup children(ConstraintScope scope) {
      return scope.lookup(child, key.columns());
    }

    /** Columns in the order of the foreign key, put into the order of the parent's key. */
    ColumnVector[] inParentOrder(ColumnVector[] columns) {
      ColumnVector[] ordered = new ColumnVector[columns.length];
      List<Integer> order = parentKey().columns();
      for (int i = 0; i < ordered.length; i++) {
        ordered[i] = columns[key.referencedColumns().indexOf(order.get(i))];
      }
      return ordered;
    }

    DatabaseException missing(ColumnVector[] columns, int row) {
      return new DatabaseException(
              SqlState.FOREIGN_KEY_VIOLATION,
              "table "
                  + parent.name()
                  + " has no row with the key "
                  + KeyText.of(columns, row)
                  + " that "
                  + child.name()
                  + " refers to (foreign key "
                  + key.name()
                  + ")")
          .about(subject());
    }

    /** Whether a row must have a parent; 23503 where MATCH FULL finds only some columns NULL. */
    boolean needsParent(ColumnVector[] columns, int row) {
      boolean anyNull = anyNull(columns, row);
      if (anyNull
          && key.matchFull()
          && Arrays.stream(columns).anyMatch(column -> !column.isNull(row))) {
        throw new DatabaseException(
                SqlState.FOREIGN_KEY_VIOLATION,
                "MATCH FULL does not allow a mix of NULL and other values (foreign key "
                    + key.name()
                    + " of "
                    + child.name()
                    + ")")
            .about(subject());
      }
      return !anyNull;
    }

    private ErrorSubject subject() {
      return new ErrorSubject(child.name().schema(), child.name().name(), "", key.name());
    }

    DatabaseException stillUsed(ColumnVector[] columns, int row) {
      return new DatabaseException(
              SqlState.FOREIGN_KEY_VIOLATION,
              "the row with the key "
                  + KeyText.of(columns, row)
                  + " of table "
                  + parent.name()
                  + " is still referred to by table "
                  + child.name()
                  + " (foreign key "
                  + key.name()
                  + "); delete those rows first")
          .about(subject());
    }
  }

  /** Foreign keys of a table. */
  static List<Reference> of(CatalogVersion catalog, TableDefinition child) {
    List<Reference> references = new ArrayList<>();
    for (ForeignKeyDefinition key : child.foreignKeys()) {
      TableDefinition parent = Objects.requireNonNull(catalog.table(key.referencedTableId()));
      references.add(new Reference(child, key, parent));
    }
    return references;
  }

  /** Foreign keys that refer to a table. */
  static List<Reference> to(CatalogVersion catalog, TableDefinition parent) {
    List<Reference> references = new ArrayList<>();
    for (TableDefinition child : catalog.childrenOf(parent.id())) {
      for (ForeignKeyDefinition key : child.foreignKeys()) {
        if (key.referencedTableId() == parent.id()) {
          references.add(new Reference(child, key, parent));
        }
      }
    }
    return references;
  }

  /** Checks the foreign keys that are deferred (23503). */
  void completeTransaction() {
    boolean changed = transaction.modesChanged();
    if (changed || transaction.writeSet().catalog().defersForeignKeys()) {
      rechecked = reference -> changed ? reference.key().deferrable() : reference.key().deferred();
      complete(0);
    }
  }

  /** Checks the foreign keys that may have been deferred and are not (23503). */
  void completeImmediate() {
    rechecked = reference -> reference.key().deferrable() && !isDeferred(reference);
    complete(0);
  }

  private boolean isDeferred(Reference reference) {
    ForeignKeyDefinition key = reference.key();
    return key.deferrable()
        && transaction.constraintModes().defers(reference.child(), key.name(), key.deferred());
  }

  /** Whether a foreign key is checked now. */
  private boolean isDue(Reference reference) {
    return rechecked == null ? !isDeferred(reference) : rechecked.test(reference);
  }

  /** Does what {@link io.phenixdb.storage.engine.Transaction#completeStatement} says. */
  void complete(int position) {
    applyActions(position);
    requireParents(position);
  }

  /**
   * Ended rows whose keys may be referenced.
   *
   * @param firstNew the ordinal of the new version of the first row, or -1
   * @param position of the operation in the write set
   */
  record Release(
      ForeignKeys keys,
      TableDefinition parent,
      Operation.Ended ended,
      int firstNew,
      int position) {}

  private void applyActions(int position) {
    // Actions append operations of their own, which are looked at in turn.
    for (Release next = nextRelease(position);
        next != null;
        next = nextRelease(next.position() + 1)) {
      applyActions(List.of(next));
    }
  }

  /** The first release from a position on, or null. */
  @Nullable Release nextRelease(int position) {
    WriteSet writes = transaction.writeSet();
    for (int i = position; i < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Ended ended
          && ended.removesKeys()
          && ended.rows().count() > 0
          && writes.catalog().table(ended.table().tableId()) instanceof TableDefinition parent) {
        long firstNew =
            ended.update()
                    && i + 1 < writes.position()
                    && writes.operation(i + 1) instanceof Operation.Inserted next
                ? next.from()
                : -1;
        return new Release(this, parent, ended, (int) firstNew, i);
      }
    }
    return null;
  }

  /**
   * Runs the referential actions for releases of one table. An action may give rows the old key of
   * another parent, so all referring rows are found first.
   */
  void applyActions(List<Release> releases) {
    for (Reference reference : to(transaction.writeSet().catalog(), releases.getFirst().parent())) {
      if (rechecked == null || isDue(reference)) {
        List<Runnable> actions = new ArrayList<>();
        releases.forEach(
            each -> actions.addAll(each.keys().actions(reference, each.ended(), each.firstNew())));
        actions.forEach(Runnable::run);
      }
    }
  }

  /** Checks that the rows written since a position have their parents (23503). */
  void requireParents(int position) {
    WriteSet writes = transaction.writeSet();
    for (int i = position; i < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Inserted inserted) {
        TableDefinition child = writes.catalog().table(inserted.table().tableId());
        if (child != null && !child.foreignKeys().isEmpty()) {
          for (Reference reference : of(writes.catalog(), child)) {
            if (isDue(reference)) {
              require(reference, inserted);
            }
          }
        }
      }
    }
  }

  private static int[] toArray(List<Integer> ordinals) {
    int[] array = new int[ordinals.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = ordinals.get(i);
    }
    return array;
  }

  /**
   * The actions for rows that refer to ended ones. Only NO ACTION accepts another parent that has
   * taken over the key of an updated one.
   *
   * @param firstNew the ordinal of the new version of the first row, or -1
   */
  private List<Runnable> actions(Reference reference, Operation.Ended ended, int firstNew) {
    long[] rowIds = ended.rowIds();
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(
                rowIds,
                rowIds.length,
                toArray(reference.key().referencedColumns()),
                new ScanStatistics());
    ColumnVector[] columns = TransactionReader.columns(keys);
    ColumnVector[] parentOrder = reference.inParentOrder(columns);
    KeyLookup parents = reference.parents(scope);
    KeyLookup children = reference.children(scope);
    List<Runnable> actions = new ArrayList<>();
    boolean followsRow =
        firstNew >= 0 && rechecked == null && onUpdate(reference) != ReferentialAction.NO_ACTION;
    for (int row = 0; row < rowIds.length; row++) {
      long holder = parents.find(parentOrder, row);
      boolean released =
          holder == 0
              || (followsRow
                  && holder != scope.rowId(TableWriteSet.rowId(firstNew + row))
                  && holder
                      != parents.find(
                          reference.inParentOrder(newKey(reference, firstNew + row)), 0));
      if (released && children.findAll(columns, row) instanceof long[] found && found.length > 0) {
        int at = row;
        actions.add(() -> act(reference, firstNew < 0 ? -1 : firstNew + at, found, columns, at));
      }
    }
    return actions;
  }

  private static ReferentialAction onUpdate(Reference reference) {
    return Objects.requireNonNullElse(reference.key().onUpdate(), ReferentialAction.NO_ACTION);
  }

  private void act(
      Reference reference, int successor, long[] users, ColumnVector[] columns, int row) {
    ForeignKeyDefinition key = reference.key();
    ReferentialAction action = successor < 0 ? key.onDelete() : onUpdate(reference);
    switch (action) {
      case NO_ACTION -> {
        if (isDue(reference)) {
          throw reference.stillUsed(columns, row);
        }
      }
      case RESTRICT -> throw reference.stillUsed(columns, row);
      case CASCADE -> {
        if (successor < 0) {
          transaction.rowRules().delete(scope.transaction(), reference.child(), users);
        } else {
          refer(reference, users, key.columns(), newKey(reference, successor), false);
        }
      }
      case SET_NULL, SET_DEFAULT ->
          refer(
              reference,
              users,
              successor < 0 ? key.columnsSetOnDelete() : key.columns(),
              null,
              action == ReferentialAction.SET_DEFAULT);
    }
  }

  /** The referenced columns of a row's new version. */
  private ColumnVector[] newKey(Reference reference, int successor) {
    Batch keys =
        transaction
            .reader(reference.parent())
            .fetch(
                new long[] {TableWriteSet.rowId(successor)},
                1,
                toArray(reference.key().referencedColumns()),
                new ScanStatistics());
    return TransactionReader.columns(keys);
  }

  /**
   * Lets rows refer to another key.
   *
   * @param key one row, or null for NULL
   * @param toDefaults whether the defaults of the columns take the place of the key
   */
  private void refer(
      Reference reference,
      long[] users,
      List<Integer> ordinals,
      ColumnVector @Nullable [] key,
      boolean toDefaults) {
    TableDefinition child = reference.child();
    int[] all = new int[child.columns().size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = i;
    }
    Batch old = scope.reader(child).fetch(users, users.length, all, new ScanStatistics());
    ColumnVector[] changed = TransactionReader.columns(old);
    for (int i = 0; i < ordinals.size(); i++) {
      DataType type = child.columns().get(ordinals.get(i)).type();
      if (key == null) {
        changed[ordinals.get(i)] = NullColumns.of(type, users.length);
        continue;
      }
      ColumnBuilder column = new ColumnBuilder(type, users.length);
      for (int user = 0; user < users.length; user++) {
        column.appendFrom(key[i], 0);
      }
      changed[ordinals.get(i)] = column.build();
    }
    Batch rows = Batch.of(users.length, changed);
    RowRules.Change change = new RowRules.Change(child, ordinals, toDefaults);
    transaction
        .rowRules()
        .update(
            scope.transaction(),
            change,
            users,
            change.hasRules()
                ? transaction.rowRules().apply(scope.transaction(), change, rows)
                : rows);
  }

  /** Does what {@link io.phenixdb.storage.engine.Transaction#unreferenced} says. */
  long[] unreferenced(TableDefinition table, long[] rowIds) {
    long[] left = rowIds;
    for (Reference reference : to(transaction.writeSet().catalog(), table)) {
      ReferentialAction action = reference.key().onDelete();
      if (action == ReferentialAction.NO_ACTION || action == ReferentialAction.RESTRICT) {
        left = unreferenced(reference, left);
      }
    }
    return left;
  }

  private long[] unreferenced(Reference reference, long[] rowIds) {
    int[] key = toArray(reference.key().referencedColumns());
    ColumnVector[] keys =
        TransactionReader.columns(
            scope
                .reader(reference.parent())
                .fetch(rowIds, rowIds.length, key, new ScanStatistics()));
    KeyLookup children = reference.children(scope);
    return IntStream.range(0, rowIds.length)
        .filter(row -> children.findAll(keys, row).length == 0)
        .mapToLong(row -> rowIds[row])
        .toArray();
  }

  private void require(Reference reference, Operation.Inserted inserted) {
    BitSet changed = inserted.changed();
    if (changed != null && reference.key().columns().stream().noneMatch(changed::get)) {
      return; // The rows refer to what they referred to when they were committed.
    }
    TransactionReader child = transaction.reader(reference.child());
    long[] rowIds = new long[inserted.to() - inserted.from()];
    int count = 0;
    for (int ordinal = inserted.from(); ordinal < inserted.to(); ordinal++) {
      if (inserted.table().standing(ordinal)) {
        rowIds[count++] = TableWriteSet.rowId(ordinal);
      }
    }
    Batch keys =
        child.fetch(rowIds, count, toArray(reference.key().columns()), new ScanStatistics());
    ColumnVector[] columns = TransactionReader.columns(keys);
    ColumnVector[] parentOrder = reference.inParentOrder(columns);
    KeyLookup parents = reference.parents(scope);
    for (int row = 0; row < count; row++) {
      if (reference.needsParent(columns, row) && parents.find(parentOrder, row) == 0) {
        throw reference.missing(columns, row);
      }
    }
  }

  static boolean anyNull(ColumnVector[] columns, int row) {
    for (ColumnVector column : columns) {
      if (column.isNull(row)) {
        return true;
      }
    }
    return false;
  }
}
