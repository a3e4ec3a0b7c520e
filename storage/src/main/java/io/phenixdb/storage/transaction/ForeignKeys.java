package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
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
  private @Nullable Predicate<KeyReference> rechecked;

  ForeignKeys(EngineTransaction transaction) {
    this.transaction = transaction;
    this.scope = transaction.scope();
  }

  /** As {@link Transaction#checkForeignKeys}. */
  void check(int from, int to, Transaction.Due due) {
    boolean changed = transaction.checks().modesChanged();
    if (due == Transaction.Due.STATEMENT) {
      requireParents(from, to);
    } else if (due == Transaction.Due.SET_CONSTRAINTS) {
      rechecked = reference -> reference.key().deferrable() && !isDeferred(reference);
      complete(from, to);
    } else if (changed || transaction.writeSet().catalog().defersForeignKeys()) {
      rechecked = reference -> changed ? reference.key().deferrable() : reference.key().deferred();
      complete(from, to);
    }
  }

  private boolean isDeferred(KeyReference reference) {
    ForeignKeyDefinition key = reference.key();
    return key.deferrable()
        && transaction.constraintModes().defers(reference.child(), key.name(), key.deferred());
  }

  /** Whether a foreign key is checked now. */
  private boolean isDue(KeyReference reference) {
    return rechecked == null ? !isDeferred(reference) : rechecked.test(reference);
  }

  private void complete(int from, int to) {
    applyActions(from, to);
    requireParents(from, to);
  }

  /**
   * Ended rows whose keys may be referenced.
   *
   * @param firstNew the ordinal of the new version of the first row, or -1
   * @param position of the operation in the write set
   */
  record Release(TableDefinition parent, Operation.Ended ended, int firstNew, int position) {}

  /** As {@link Transaction#applyActions}. */
  void applyActions(int from, int to) {
    // Actions append operations of their own, which are looked at in turn.
    for (Release next = nextRelease(from);
        next != null && next.position() < to;
        next = nextRelease(next.position() + 1)) {
      for (KeyReference reference :
          KeyReference.to(transaction.writeSet().catalog(), next.parent())) {
        if (rechecked == null || isDue(reference)) {
          actions(reference, next).forEach(Runnable::run);
        }
      }
    }
  }

  /**
   * The first release from a position on, or null. A statement leaves out those that it or a nested
   * statement has acted on.
   */
  @Nullable Release nextRelease(int position) {
    WriteSet writes = transaction.writeSet();
    IntUnaryOperator from = rechecked == null ? writes::nextUnsettled : i -> i;
    for (int i = from.applyAsInt(position); i < writes.position(); i = from.applyAsInt(i + 1)) {
      if (writes.operation(i) instanceof Operation.Ended ended
          && ended.removesKeys()
          && ended.rows().count() > 0
          && writes.catalog().table(ended.table().tableId()) instanceof TableDefinition parent
          && !writes.catalog().childrenOf(parent.id()).isEmpty()) {
        long firstNew =
            ended.update()
                    && i + 1 < writes.position()
                    && writes.operation(i + 1) instanceof Operation.Inserted next
                ? next.from()
                : -1;
        return new Release(parent, ended, (int) firstNew, i);
      }
      writes.settle(i);
    }
    return null;
  }

  /** Checks that the rows written between two positions have their parents (23503). */
  private void requireParents(int from, int to) {
    WriteSet writes = transaction.writeSet();
    for (int i = from; i < Math.min(to, writes.position()); i++) {
      if (writes.operation(i) instanceof Operation.Inserted inserted) {
        TableDefinition child = writes.catalog().table(inserted.table().tableId());
        if (child != null && !child.foreignKeys().isEmpty()) {
          for (KeyReference reference : KeyReference.of(writes.catalog(), child)) {
            if (isDue(reference) && !reference.keyAt(writes, i).childDisabled()) {
              require(reference, inserted);
            }
          }
        }
      }
    }
  }

  static int[] toArray(List<Integer> ordinals) {
    int[] array = new int[ordinals.size()];
    for (int i = 0; i < array.length; i++) {
      array[i] = ordinals.get(i);
    }
    return array;
  }

  /** The actions of one foreign key for the rows that refer to ended ones. */
  List<Runnable> actions(KeyReference reference, Release release) {
    if (reference.equals(
        KeyReference.to(transaction.writeSet().catalog(), release.parent()).getLast())) {
      transaction.writeSet().settle(release.position());
    }
    if (reference.keyAt(transaction.writeSet(), release.position()).parentDisabled()) {
      return List.of();
    }
    // An action runs once, at the end of its statement. Rows that came later are only checked.
    ReferentialAction action =
        rechecked != null
            ? ReferentialAction.NO_ACTION
            : release.firstNew() < 0
                ? reference.key().onDelete()
                : Objects.requireNonNullElse(
                    reference.key().onUpdate(), ReferentialAction.NO_ACTION);
    if (action == ReferentialAction.NO_ACTION && !isDue(reference)) {
      return List.of();
    }
    return new ReferentialActions(transaction, reference, action, isDue(reference)).of(release);
  }

  /** Does what {@link Transaction#unreferenced} says. */
  long[] unreferenced(TableDefinition table, long[] rowIds) {
    long[] left = rowIds;
    for (KeyReference reference : KeyReference.to(transaction.writeSet().catalog(), table)) {
      ReferentialAction action = reference.key().onDelete();
      if (!reference.key().parentDisabled()
          && (action == ReferentialAction.NO_ACTION || action == ReferentialAction.RESTRICT)) {
        left = unreferenced(reference, left);
      }
    }
    return left;
  }

  private long[] unreferenced(KeyReference reference, long[] rowIds) {
    int[] key = toArray(reference.parentColumns());
    Batch keys =
        scope
            .rows()
            .reader(reference.parent())
            .fetch(rowIds, rowIds.length, key, new ScanStatistics());
    long[][] children = reference.children(scope).findAll(reference.asChildKey(keys));
    return IntStream.range(0, rowIds.length)
        .filter(row -> children[row].length == 0)
        .mapToLong(row -> rowIds[row])
        .toArray();
  }

  private void require(KeyReference reference, Operation.Inserted inserted) {
    if (reference.mayBeSetBy(inserted)) {
      long[] rowIds = inserted.standingRowIds();
      Batch keys =
          transaction
              .reader(reference.child())
              .fetch(
                  rowIds, rowIds.length, toArray(reference.childColumns()), new ScanStatistics());
      reference.require(reference.parents(scope).shareParents(reference.asParentKey(keys)), keys);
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
