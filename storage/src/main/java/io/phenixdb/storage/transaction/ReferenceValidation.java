package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks both sides of foreign keys at a commit, where the other side has changed since the
 * snapshot. Used under the locks of all parties' sequencers.
 *
 * @param state of the engine that the transaction writes to
 * @param parties the engines that may hold the other side
 */
record ReferenceValidation(DatabaseState state, TransactionView transaction, CommitParty parties) {
  /** Checks what was written to one table (23503). */
  void check(TableWriteSet own, TableDefinition table) {
    WriteSet writes = transaction.writeSet();
    if (own.standingCount() > 0) {
      for (KeyReference reference : KeyReference.of(writes.catalog(), table)) {
        if (parties.contended(reference.parent().id())) {
          checkParentsStand(reference, own);
        }
      }
    }
    if (own.removesKeys()) {
      for (KeyReference reference : KeyReference.to(state.published().catalog(), table)) {
        TableDefinition child = reference.child();
        if (!child.equals(writes.base().table(child.id())) || parties.contended(child.id())) {
          checkNoChildren(reference, own);
        }
      }
      if (writes
          .hasCatalogChanges()) { // Its own new foreign keys cover rows that its snapshot lacks.
        KeyReference.to(writes.catalog(), table).stream()
            .filter(reference ->
                !reference.child().equals(writes.base().table(reference.child().id()))
                    && parties.contended(reference.child().id()))
            .forEach(reference -> checkNoChildren(reference, own));
      }
    }
  }

  /**
   * A row that keeps its reference is skipped. Its old version protects the parent, whose shard
   * need not be among the parties.
   */
  private void checkParentsStand(KeyReference reference, TableWriteSet own) {
    boolean isNew =
        own.base() instanceof TableDefinition base
            && !reference.key().isIn(base)
            && !reference.key().notValid();
    long[] rowIds =
        operations(reference, key -> !key.childDisabled())
            .flatMapToLong(operation ->
                operation instanceof Operation.Inserted inserted
                        && inserted.table() == own
                        && (isNew || reference.mayBeSetBy(inserted))
                    ? Arrays.stream(inserted.standingRowIds())
                    : LongStream.empty())
            .toArray();
    forEachKeys(
        reference.child(),
        rowIds,
        reference.childColumns(),
        keys -> {
          ColumnVector[] columns = TransactionReader.columns(keys);
          BitSet found = parents(reference, keys);
          for (int row = 0; row < keys.size(); row++) {
            if (!found.get(row) && !ForeignKeys.anyNull(columns, row)) {
              throw reference.missing(columns, row);
            }
          }
        });
  }

  private void checkNoChildren(KeyReference reference, TableWriteSet own) {
    long[] exempt =
        operations(reference, ForeignKeyDefinition::parentDisabled)
            .flatMapToLong(operation ->
                operation instanceof Operation.Ended ended && ended.table() == own
                    ? Arrays.stream(ended.rowIds())
                    : LongStream.empty())
            .sorted()
            .toArray();
    for (long[] ended : own.endedRows()) {
      forEachKeys(
          reference.parent(),
          Arrays.stream(ended).filter(rowId -> Arrays.binarySearch(exempt, rowId) < 0).toArray(),
          reference.parentColumns(),
          keys -> {
            BitSet orphaned =
                parties.referring(
                    reference.child(), reference.childColumns(), reference.asChildKey(keys));
            if (!orphaned.isEmpty()) {
              orphaned.andNot(parents(reference, keys));
            }
            if (!orphaned.isEmpty()) {
              throw reference.stillUsed(TransactionReader.columns(keys), orphaned.nextSetBit(0));
            }
          });
    }
  }

  /** The operations during which a foreign key was in some state. */
  private Stream<Operation> operations(
      KeyReference reference, Predicate<ForeignKeyDefinition> state) {
    WriteSet writes = transaction.writeSet();
    return IntStream.range(0, writes.position())
        .filter(position -> state.test(reference.keyAt(writes, position)))
        .mapToObj(writes::operation);
  }

  private BitSet parents(KeyReference reference, Batch keys) {
    return parties.existing(
        reference.parent(), reference.parentKey().columns(), reference.asParentKey(keys));
  }

  private void forEachKeys(
      TableDefinition table, long[] rowIds, List<Integer> ordinals, Consumer<Batch> action) {
    int[] columns = ordinals.stream().mapToInt(Integer::intValue).toArray();
    for (int from = 0; from < rowIds.length; from += Batch.TARGET_ROWS) {
      long[] some =
          Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + Batch.TARGET_ROWS));
      action.accept(
          transaction.reader(table).peek(some, some.length, columns, new ScanStatistics()));
    }
  }
}
