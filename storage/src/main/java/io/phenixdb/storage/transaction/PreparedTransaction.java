package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.TwoPhaseCommit.Prepared;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A prepared transaction on the leader, and the rules by which other commits must leave it able to
 * commit. Only the thread that has {@linkplain #claim claimed} it uses its transaction. The rules
 * run under the sequencer's lock, and read only what no longer changes.
 */
final class PreparedTransaction {
  /** A read set is tested against this many written rows. With more, they count as in it. */
  private static final int MAX_ROW_TESTS = 100_000;

  private final Prepared summary;
  private final EngineTransaction transaction;
  private final TransactionSystem system;
  private final List<TableWriteSet> writes;
  private final CatalogVersion catalog;

  /** The tables in which it has written or locked anything. */
  private final Set<Long> tables = new HashSet<>();

  /** Those from which it removes keys that others may refer to. */
  private final Set<Long> losingKeys = new HashSet<>();

  /** Those of them whose rows it may have deleted under the lock of the table alone. */
  private final Set<Long> emptied = new HashSet<>();

  private @Nullable PreparedRecord record;
  private boolean deletesRecord;

  // Guarded by this object.
  private boolean busy = true;
  private boolean released;

  /** Takes over a transaction that has all its locks. The calling thread has claimed it. */
  PreparedTransaction(Prepared summary, EngineTransaction transaction) {
    this.summary = summary;
    this.transaction = transaction;
    this.system = transaction.system();
    this.catalog = transaction.writeSet().catalog();
    this.writes = transaction.writeSet().tables().stream().filter(own -> !own.untouched()).toList();
    transaction.locks().forEachHeld((claim, _) -> tables.add(claim.tableId()));
    for (TableWriteSet own : writes) {
      tables.add(own.tableId());
      if (own.removesKeys()) {
        losingKeys.add(own.tableId());
      }
      if (own.removesKeys() && transaction.locks().holdsExclusively(own.tableId())) {
        emptied.add(own.tableId());
      }
    }
    transaction.reads().values().forEach(TableReads::seal);
    transaction.setDurability(Durability.ON);
  }

  Prepared summary() {
    return summary;
  }

  void setRecord(PreparedRecord stored) {
    record = stored;
  }

  /** Gets the transaction for the calling thread; false if another thread has it. */
  synchronized boolean claim() {
    boolean free = !busy;
    busy = true;
    return free;
  }

  /** Ends a claim. The transaction holds no snapshot meanwhile. */
  synchronized void rest() {
    busy = false;
    if (released) {
      transaction.close();
    } else {
      transaction.snapshot().suspend();
    }
  }

  /** Ends the transaction in memory, at once or after the current claim. */
  synchronized void release() {
    released = true;
    if (!busy) {
      transaction.close();
    }
  }

  private synchronized void requireNotReleased() {
    if (released) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE, "this node has stopped leading its cluster");
    }
  }

  /** Does the validation of a commit, for the last time. */
  void validate(CommitValidator validator, Collection<PreparedTransaction> others) {
    SerialOrder.Member serial = transaction.serial();
    if (!writes.isEmpty()) {
      validator.drainFor(transaction);
      if (serial != null) {
        serial.requireReadsUnchanged();
      }
      validator.validate(transaction, CommitParty.NONE);
      for (PreparedTransaction other : others) {
        if (areReadsChangedBy(other.writes)) {
          throw other.conflict("written what it has read");
        }
      }
    } else if (serial != null && serial.wasOvertaken()) {
      throw SerialOrder.conflict();
    }
    if (serial != null) {
      serial.end();
    }
  }

  /** Logs and applies its commit or rollback. After an error it is as before. */
  void logEnd(boolean commits) {
    requireNotReleased();
    if (commits && !writes.isEmpty()) {
      transaction.snapshot().resumeAtNewest();
      if (!deletesRecord) {
        requireNonNull(record).delete(transaction);
        deletesRecord = true;
      }
      commit(transaction);
    } else {
      try (EngineTransaction deletion = PreparedRecord.begin(system)) {
        requireNonNull(record).delete(deletion);
        commit(deletion);
      }
    }
  }

  private void commit(EngineTransaction ending) {
    CommitSteps steps =
        validator -> {
          requireNotReleased();
          validator.validatePrepared(ending);
        };
    system.sequencer().commit(ending, CommitWait.SLEEPING, steps);
  }

  /** Releases the locks after {@link #logEnd}. */
  void end(boolean committed) {
    if (!committed) {
      transaction.rollback();
      return;
    }
    if (writes.isEmpty()) {
      system.state().namedCommits().add(transaction.id(), system.state().published().timestamp());
    }
    transaction.close();
  }

  /** For a commit that may have got past locks: it must not write where this one has any. */
  void requireOtherTables(EngineTransaction other) {
    for (TableWriteSet own : other.writeSet().tables()) {
      if (!own.untouched()
          && other.writeSet().catalog().table(own.tableId()) instanceof TableDefinition table
          && (tables.contains(table.id())
              || table.foreignKeys().stream()
                  .anyMatch(key -> losingKeys.contains(key.referencedTableId())))) {
        throw conflict("locks that concern table " + table.name());
      }
    }
  }

  /**
   * For a serializable commit. While no such commit changes what this transaction has read, its
   * place in the serial order is that of its own commit, whenever that comes.
   */
  void requireReadsKept(EngineTransaction other) {
    if (areReadsChangedBy(other.writeSet().tables())) {
      throw conflict("read what it has written");
    }
  }

  /**
   * Only a serializable transaction records reads. One that has not written keeps the place of its
   * snapshot, so they may change.
   */
  private boolean areReadsChangedBy(List<TableWriteSet> others) {
    return !transaction.reads().isEmpty()
        && !writes.isEmpty()
        && system
            .sequencer()
            .betweenApplies(() -> system.serialOrder().exclusively(() -> hasReadAnyOf(others)));
  }

  private boolean hasReadAnyOf(List<TableWriteSet> others) {
    Map<Long, TableReads> reads = transaction.reads();
    for (TableWriteSet own : others) {
      if (!own.untouched()
          && reads.get(own.tableId()) instanceof TableReads read
          && (read.everything()
              || own.standingCount() + own.endedCount() > MAX_ROW_TESTS
              || !(catalog.table(own.tableId()) instanceof TableDefinition known)
              || !WriteRules.stillHold(known, own.base())
              || read.areChangedBy(own, system.state().table(own.tableId())))) {
        return true;
      }
    }
    return false;
  }

  /** For a commit that changes the catalog: its rows must be as valid afterwards as before. */
  void requireDefinitionsKept(CatalogVersion before, CatalogVersion after) {
    for (TableWriteSet own : writes) {
      long id = own.tableId();
      // An unlisted table follows a listed one, and its rows go when it is dropped.
      if (before.table(id) instanceof TableDefinition table
          && table.equals(before.table(table.name()))
          && (!WriteRules.stillHold(table, after.table(id))
              || !constraints(before, id).containsAll(constraints(after, id))
              || !followers(before, id).containsAll(followers(after, id))
              || (emptied.contains(id) && !before.childrenOf(id).equals(after.childrenOf(id))))) {
        throw conflict("written table " + table.name());
      }
    }
  }

  private static Set<Long> constraints(CatalogVersion catalog, long tableId) {
    return catalog.constraintIndexesOf(tableId).stream()
        .map(IndexDefinition::id)
        .collect(Collectors.toSet());
  }

  private static Set<Long> followers(CatalogVersion catalog, long tableId) {
    return catalog.followersOf(tableId).stream()
        .map(follower -> follower.stale().id())
        .collect(Collectors.toSet());
  }

  private DatabaseException conflict(String what) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "prepared transaction \"%s\" has %s; run the transaction again when that one has ended"
            .formatted(summary.name(), what));
  }
}
