package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a transaction may commit against what others have committed since its snapshot.
 * Called under the sequencer's lock, before anything is logged; nothing is validated afterwards.
 *
 * <p>Commits in flight (logged, not yet applied) count as committed; they are asked before the
 * committed state ({@link WritesInFlight}). What cannot be looked up there - the rows that refer to
 * a removed key, a referenced key that may be removed, rows read by a serializable transaction,
 * changed definitions - makes the sequencer apply them first.
 */
final class CommitValidator {
  private final DatabaseState state;
  private final WritesInFlight inFlight;
  private final LockRules lockRules;
  private final Runnable drain;
  private final KeyEncoder encoder = new KeyEncoder();

  /**
   * A validator over the commits in flight.
   *
   * @param drain applies all commits in flight, and empties {@code inFlight}
   */
  CommitValidator(
      DatabaseState state, WritesInFlight inFlight, LockRules lockRules, Runnable drain) {
    this.state = state;
    this.inFlight = inFlight;
    this.lockRules = lockRules;
    this.drain = drain;
  }

  /** Prepares the commit of many rows. Called without the sequencer's lock. */
  void prepareLarge(EngineTransaction transaction, TableWriteSet own) {
    if (state.table(own.tableId()) instanceof TableStore store
        && transaction.catalog().table(own.tableId()) instanceof TableDefinition table) {
      // The keys would double hash tables that could have been moved into files.
      state.hotBudget().makeRoom(store.keys().growthBytes(own.standingCount()));
      if (own.hasNewKeys() && store.lastCommitTimestamp() > transaction.firstSnapshot()) {
        own.setKeyCheck(BulkKeyCheck.run(transaction, store, own, table));
      }
    }
  }

  /** This engine as a party to the commit of a transaction. */
  CommitParty party(EngineTransaction transaction) {
    return new Party(transaction);
  }

  private final class Party implements CommitParty {
    private final EngineTransaction transaction;

    Party(EngineTransaction transaction) {
      this.transaction = transaction;
    }

    @Override
    public boolean contended(long tableId) {
      return CommitValidator.this.contended(tableId, transaction);
    }

    @Override
    public BitSet existing(TableDefinition table, List<Integer> ordinals, Batch keys) {
      if (inFlight.removeKeys(table.id())) {
        drain.run();
      }
      return find(table, ordinals, keys);
    }

    @Override
    public BitSet referring(TableDefinition table, List<Integer> ordinals, Batch keys) {
      if (inFlight.concern(table.id())) {
        drain.run();
      }
      return find(table, ordinals, keys);
    }

    private BitSet find(TableDefinition table, List<Integer> ordinals, Batch keys) {
      KeyProbe probe = new KeyProbe(table, ordinals);
      ColumnVector[] key = TransactionReader.columns(keys);
      BitSet found = new BitSet();
      KeySpellings spellings =
          KeySpellings.areNeeded(probe, key)
              ? new KeySpellings(
                  new TransactionReader(transaction, table, state.table(table.id()), null), probe)
              : null;
      for (int row = 0; row < keys.size(); row++) {
        found.set(
            row,
            spellings == null
                ? has(table, probe, key, row)
                : spellings.of(key, row).stream().anyMatch(each -> has(table, probe, each, 0)));
      }
      return found;
    }

    private boolean has(TableDefinition table, KeyProbe probe, ColumnVector[] key, int row) {
      if (stands(table.id(), probe, key, row, transaction)) {
        return true;
      }
      if (!inFlight.bringKey(table.id(), probe, key, row, encoder)) {
        return false;
      }
      drain.run(); // That commit may be replacing the row at this moment, or may still abort.
      return stands(table.id(), probe, key, row, transaction);
    }

    @Override
    public void requireUnique(TableDefinition table, KeyDefinition key, Batch values) {
      if (!contended(table.id())) {
        return;
      }
      KeyProbe probe = new KeyProbe(table, key.columns());
      ColumnVector[] columns = TransactionReader.columns(values);

      for (int row = 0; row < values.size(); row++) {
        if (inFlight.bringKey(table.id(), probe, columns, row, encoder)) {
          drain.run(); // That commit may still abort.
        }
        if (isCommitted(table.id(), probe, columns, row, transaction)) {
          throw UniqueKeys.violation(table, key, columns, row);
        }
      }
    }
  }

  /**
   * Checks a transaction of one engine.
   *
   * @throws DatabaseException 40001, 23505, 23503
   */
  void validate(EngineTransaction transaction) {
    drainFor(transaction);
    validate(transaction, CommitParty.NONE);
  }

  /**
   * Checks the end of a prepared transaction. Its locks and the validation of the other commits
   * have kept it valid, so this only keeps a defect from damaging a table.
   */
  void validatePrepared(EngineTransaction transaction) {
    if (inFlight.changeCatalog()) {
      drain.run();
    }
    for (TableWriteSet own : transaction.writeSet().tables()) {
      if (state.published().catalog().table(own.tableId()) instanceof TableDefinition table
          && contended(own.tableId(), transaction)) {
        checkRowsAndKeys(own, table, transaction);
      }
    }
  }

  private void checkRowsAndKeys(
      TableWriteSet own, TableDefinition table, EngineTransaction transaction) {
    checkEnded(own, table);
    if (own.hasNewKeys() && !hasCheckedKeys(own)) {
      table.keys().forEach(key -> checkKey(own, table, key, party(transaction)));
    }
  }

  /** Applies the commits in flight that a transaction cannot be checked against. */
  void drainFor(EngineTransaction transaction) {
    if (mustDrain(transaction)) {
      drain.run();
    }
  }

  /**
   * Checks a branch after {@link #drainFor}.
   *
   * @param others includes every other shard on which a constraint has looked for rows
   * @throws DatabaseException 40001, 23505, 23503
   */
  void validate(EngineTransaction transaction, CommitParty others) {
    try {
      check(transaction, others);
    } catch (DatabaseException e) {
      transaction.system().countRejection();
      throw e;
    }
  }

  private void check(EngineTransaction transaction, CommitParty others) {
    WriteSet writes = transaction.writeSet();
    CatalogVersion latest = state.published().catalog();
    if (writes.hasCatalogChanges()) {
      checkDefinitions(transaction, latest);
      if (FollowerRules.concernOthers(writes, latest)) {
        throw conflict("what a continuous aggregate reads");
      }
      new StaleSpans(transaction).catchUp(tableId -> contended(tableId, transaction));
    }
    lockRules.check(transaction);
    transaction.rowLocks().validate();
    if (transaction.serial() instanceof SerialOrder.Member member) {
      member.validate();
    } else {
      transaction
          .reads()
          .forEach((tableId, reads) -> {
            if (contended(tableId, transaction) && changed(tableId, reads, transaction)) {
              throw conflict("what it has read");
            }
          });
    }
    boolean overlapped =
        !inFlight.isEmpty() || state.published().timestamp() > transaction.firstSnapshot();
    if (overlapped || others != CommitParty.NONE || writes.catalog() != latest) {
      checkWrites(transaction, latest, others);
    }
    PreparedTransactions prepared = transaction.system().preparedIfUsed();
    if (prepared != null) {
      prepared.requireCompatible(transaction, latest);
    }
  }

  private void checkWrites(
      EngineTransaction transaction, CatalogVersion latest, CommitParty others) {
    WriteSet writes = transaction.writeSet();
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (own.untouched() || table == null) {
        continue;
      }
      TableDefinition base = own.base();
      if (base != null && !WriteRules.stillHold(base, latest.table(own.tableId()))) {
        throw conflict("the definition of table " + base.name());
      }
      if (!writes
          .base()
          .constraintIndexesOf(table.id())
          .equals(latest.constraintIndexesOf(table.id()))) {
        throw conflict("the constraints of table " + table.name());
      }
      if (!FollowerRules.wereKnown(own, latest)) {
        throw conflict("the continuous aggregates of table " + table.name());
      }
      if (contended(own.tableId(), transaction)) {
        checkRowsAndKeys(own, table, transaction);
        if (PeriodKeys.areOn(table)) {
          PeriodKeys.validate(state, own, table);
        }
        Exclusions.validate(state, transaction, own, table);
      }
      boolean alone = others == CommitParty.NONE;
      if (!alone && own.standingCount() > 0) {
        checkOtherShards(own, table, transaction, others);
      }
      if (transaction.checks().enforcesForeignKeys() && !transaction.scope().isCopy(table)) {
        CommitParty all =
            alone ? party(transaction) : new CommitParty.All(List.of(party(transaction), others));
        new ReferenceValidation(state, transaction, all).check(own, table);
      }
    }
  }

  private boolean hasCheckedKeys(TableWriteSet own) {
    if (!(own.keyCheck() instanceof BulkKeyCheck check)) {
      return false;
    }
    if (inFlight.concern(own.tableId())) {
      drain.run();
    }
    return !check.mayBeOutdated();
  }

  /** The constraints that rows on other shards can violate. */
  private void checkOtherShards(
      TableWriteSet own, TableDefinition table, EngineTransaction transaction, CommitParty others) {
    if ((PeriodKeys.spanShards(transaction.scope(), table)
            || Exclusions.spanShards(transaction, table))
        && others.contended(table.id())) {
      throw conflict("table " + table.name() + " on another shard");
    }
    for (KeyDefinition key : table.keys()) {
      if (own.hasNewKeys()
          && !transaction.scope().isColocated(table, key.columns())
          && others.contended(table.id())) {
        checkKey(own, table, key, others);
      }
    }
  }

  /** Whether others have changed what a serializable transaction has read. */
  private boolean changed(long tableId, TableReads reads, EngineTransaction transaction) {
    TableStore store = state.table(tableId);
    reads.refresh();
    return reads.everything()
        || store == null
        || store.anyChangeSince(
            transaction.firstSnapshot(), (block, offset, _) -> reads.contains(block, offset));
  }

  static DatabaseException conflict(String what) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a concurrent transaction has changed " + what + "; run the transaction again");
  }

  /** Whether what is in flight concerns more than keys and rows of the written tables. */
  private boolean mustDrain(EngineTransaction transaction) {
    if (inFlight.isEmpty()) {
      return false;
    }
    WriteSet writes = transaction.writeSet();
    if (writes.hasCatalogChanges() || inFlight.changeCatalog()) {
      return true;
    }
    Set<Long> concerned = new HashSet<>();
    if (transaction.serial() == null) {
      concerned.addAll(transaction.reads().keySet());
    } else if (transaction
        .system()
        .sequencer()
        .betweenApplies(() -> inFlight.mayChangeReads(transaction))) {
      return true;
    }
    for (LockStrength strength : LockStrength.values()) {
      transaction.locks().unwritten().of(strength).forEach(claim -> concerned.add(claim.tableId()));
    }
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (table == null) {
        continue;
      }
      if (PeriodKeys.areOn(table) || !writes.catalog().constraintIndexesOf(table.id()).isEmpty()) {
        concerned.add(own.tableId());
      }
    }
    return concerned.stream().anyMatch(inFlight::concern);
  }

  private boolean contended(long tableId, EngineTransaction transaction) {
    if (inFlight.concern(tableId)) {
      return true;
    }
    TableStore store = state.table(tableId);
    return store != null && store.lastCommitTimestamp() > transaction.firstSnapshot();
  }

  private void checkDefinitions(EngineTransaction transaction, CatalogVersion latest) {
    WriteSet writes = transaction.writeSet();
    CatalogVersion replayed = latest;
    for (CatalogChange change : writes.catalogChanges()) {
      if (change instanceof CatalogChange.AlterTable alter) {
        TableDefinition base = writes.base().table(alter.table().id());
        if (base != null && !base.equals(latest.table(base.id()))) {
          throw conflict("table " + base.name());
        }
      }

      replayed = replayed.apply(change, 0);
    }
    if (latest != writes.base()) {
      // The private checks were made against an older catalog: new foreign keys may concern us.
      for (TableWriteSet own : writes.tables()) {
        TableDefinition before = writes.base().table(own.tableId());
        if (before != null && !WriteRules.stillHold(before, latest.table(own.tableId()))) {
          throw conflict("table " + before.name());
        }
      }
    }
  }

  private void checkEnded(TableWriteSet own, TableDefinition table) {
    TableStore store = state.table(own.tableId());
    boolean pending = inFlight.concern(own.tableId());
    for (long[] rowIds : own.endedRows()) {
      for (long rowId : rowIds) {
        if ((pending && inFlight.haveEnded(own.tableId(), rowId))
            || store == null
            || !store.standing(rowId)) {
          throw conflict("a row of table " + table.name());
        }
      }
    }
  }

  /** Checks new rows against the rows that others have committed. */
  private static void checkKey(
      TableWriteSet own, TableDefinition table, KeyDefinition key, CommitParty party) {
    for (int i = 0; i < own.chunkCount(); i++) {
      if (own.standingValues(i, table, UniqueKeys.ordinals(key)) instanceof Batch rows) {
        party.requireUnique(table, key, rows);
      }
    }
  }

  /** Whether a row with the key will stand once these writes are committed. */
  private boolean stands(
      long tableId, KeyProbe probe, ColumnVector[] key, int row, EngineTransaction transaction) {
    TableWriteSet own = transaction.writeSet().find(tableId);
    if (own != null && own.find(probe.columns, key, row, encoder) != 0) {
      return true;
    }
    return isCommitted(tableId, probe, key, row, transaction);
  }

  /** Whether a committed row has the key, and the transaction has not ended it. */
  private boolean isCommitted(
      long tableId, KeyProbe probe, ColumnVector[] key, int row, EngineTransaction transaction) {
    TableWriteSet own = transaction.writeSet().find(tableId);
    TableStore store = state.table(tableId);
    StoredIndex index = store == null ? null : transaction.index(store, probe.columns);
    return store != null
        && index != null
        && index
                .index()
                .find(
                    key,
                    row,
                    encoder,
                    id -> store.standing(id) && (own == null || !own.hasEnded(id)))
            != 0;
  }
}
