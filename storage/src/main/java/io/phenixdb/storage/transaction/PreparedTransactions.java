package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.engine.TwoPhaseCommit.Prepared;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The two-phase commits of an engine. Each phase is an ordinary commit. Thread-safe.
 *
 * <ol>
 *   <li>The first commits a {@link PreparedRecord}, the transaction's writes and locks as rows of
 *       unlisted tables. The transaction is validated under the same lock of the sequencer, and
 *       stays open.
 *   <li>Others wait for its locks. A commit that may have got past them is validated against it.
 *   <li>The second commits its writes together with the deletion of the record, or only deletes the
 *       record.
 * </ol>
 *
 * <p>The records are what counts. An engine that opens or becomes the leader restores the open
 * transactions from them. See docs/decisions/0493-prepared-transactions-are-rows.md.
 */
public final class PreparedTransactions {
  private final TransactionSystem system;
  private final CommitSequencer sequencer;

  /** By name. Entries are added under the sequencer's lock. */
  private final Map<String, PreparedTransaction> open = new ConcurrentHashMap<>();

  /** Transactions with smaller ids may have written before the locks were restored. */
  private volatile long restoredBefore;

  /** Whether the locks have been given up, and not restored since. */
  private volatile boolean released;

  PreparedTransactions(TransactionSystem system) {
    this.system = system;
    this.sequencer = system.sequencer();
  }

  /** As {@link TwoPhaseCommit#prepare}, but the caller rolls back after an error. */
  public void prepare(
      Transaction given, String name, String owner, Collection<AdvisoryLocks.Request> advisory) {
    EngineTransaction transaction = Preparation.admit(system, given, name);
    new Preparation(transaction).complete(advisory);
    Prepared summary = new Prepared(transaction.id(), name, owner, sequencer.clockMicros());
    PreparedTransaction prepared = new PreparedTransaction(summary, transaction);
    try (EngineTransaction record = PreparedRecord.write(summary, transaction)) {
      transaction.locks().detach();
      sequencer.commit(record, CommitWait.SLEEPING, new FirstPhase(prepared, record));
    } catch (RuntimeException | Error e) {
      // If the record is committed all the same, this engine commits nothing until it restores it.
      open.remove(name, prepared);
      throw e;
    }
    prepared.rest();
  }

  /** Validates a transaction, and registers it in the step that logs its record. */
  private final class FirstPhase implements CommitSteps {
    private final PreparedTransaction prepared;
    private final EngineTransaction record;

    FirstPhase(PreparedTransaction prepared, EngineTransaction record) {
      this.prepared = prepared;
      this.record = record;
    }

    @Override
    public void validate(CommitValidator validator) {
      requireLeading();
      requireRoomFor(prepared.summary().name());
      prepared.validate(validator, open.values());
      validator.validate(record);
    }

    @Override
    public void staged(CommitEffects effects) {
      prepared.setRecord(PreparedRecord.of(effects));
      open.put(prepared.summary().name(), prepared);
    }
  }

  private void requireRoomFor(String name) {
    if (open.containsKey(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_OBJECT, "transaction identifier \"" + name + "\" is already in use");
    }
    if (open.size() >= TwoPhaseCommit.MAX_PREPARED) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "maximum number of prepared transactions reached; end some of the "
              + TwoPhaseCommit.MAX_PREPARED
              + " in pg_prepared_xacts");
    }
  }

  private void requireLeading() {
    if (sequencer.notLeading() instanceof DatabaseException refused) {
      throw refused;
    }
  }

  /** As {@link TwoPhaseCommit#finish}; returns false if it knows none of the name. */
  public boolean finish(String name, boolean commits, Consumer<Prepared> permission) {
    requireLeading();
    PreparedTransaction prepared = open.get(name);
    if (prepared == null) {
      return false;
    }
    permission.accept(prepared.summary());
    if (!prepared.claim()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "prepared transaction with identifier \"" + name + "\" is busy");
    }
    try {
      prepared.logEnd(commits);
    } catch (RuntimeException | Error e) {
      prepared.rest();
      if (e instanceof DatabaseException known && isChangeOfLeader(known)) {
        throw stillPrepared(name, known);
      }
      throw e;
    }
    open.remove(name, prepared);
    prepared.end(commits);
    return true;
  }

  private static boolean isChangeOfLeader(DatabaseException failure) {
    return failure.state() == SqlState.SERIALIZATION_FAILURE
        || failure.state() == SqlState.READ_ONLY_TRANSACTION;
  }

  /** Class 40 would tell the client that the transaction is rolled back. */
  private static DatabaseException stillPrepared(String name, DatabaseException cause) {
    return new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "prepared transaction \"%s\" was not ended here (%s); repeat the statement"
            .formatted(name, cause.getMessage()),
        cause);
  }

  /** As {@link TwoPhaseCommit#list}. */
  public List<Prepared> list() {
    return PreparedRecord.list(system);
  }

  /**
   * Fails a commit that would keep a prepared transaction from committing. Called under the
   * sequencer's lock.
   */
  void requireCompatible(EngineTransaction committing, CatalogVersion latest) {
    if (open.isEmpty()) {
      return;
    }
    if (released || committing.id() < restoredBefore || committing.locks().areIncomplete()) {
      open.values().forEach(prepared -> prepared.requireOtherTables(committing));
    }
    if (committing.isolation() == IsolationLevel.SERIALIZABLE) {
      open.values().forEach(prepared -> prepared.requireReadsKept(committing));
    }
    if (committing.writeSet().hasCatalogChanges()) {
      CatalogVersion after = latest;
      for (CatalogChange change : committing.writeSet().catalogChanges()) {
        after = after.apply(change, 0);
      }
      if (after.sharding().hasShards()) {
        requireNone();
      }
      for (PreparedTransaction prepared : open.values()) {
        prepared.requireDefinitionsKept(latest, after);
      }
    }
  }

  /** Raises 55006 if any transaction is prepared, for the statements that add shards. */
  void requireNone() {
    if (!open.isEmpty() && !released) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "a database with prepared transactions cannot get shards; end those in pg_prepared_xacts");
    }
  }

  /**
   * Opens the transactions of all records, with their locks. No commit may be logged during the
   * call.
   */
  public void restore() {
    release();
    List<PreparedTransaction> restored = PreparedRecord.restore(system);
    var _ =
        sequencer.quiesced(() -> {
          open.clear();
          restored.forEach(prepared -> open.put(prepared.summary().name(), prepared));
          restoredBefore = system.ids().next();
          released = false;
          return 0;
        });
  }

  /**
   * Gives up the locks and the memory, when the engine closes or stops leading. The records stay.
   */
  void release() {
    released = true;
    open.values().forEach(PreparedTransaction::release);
  }
}
