package io.phenixdb.storage.distributed;

import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.replication.Intent;
import io.phenixdb.storage.rpc.Pipelined;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.ConstraintRows;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** A branch at its shard's leader, as the coordinator calls it. */
interface BranchService {
  /** Begins the branch; false if this node does not lead the shard. */
  boolean begin(int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait);

  Transaction transaction();

  BranchOperations operations();

  /** As {@link Transaction#setCaller}, with a caller that is unique in the cluster. */
  @Pipelined
  void setCaller(String caller, boolean ofOneStatement);

  /** Runs an encoded {@link ShardTask}, which is cancelled when a future completes. */
  BatchCursor run(byte[] task, CompletableFuture<Void> unwanted);

  /**
   * Commits a transaction that has no other participant, and returns its timestamp.
   *
   * @param catalogVersion that the coordinator has validated against
   * @param newerCatalog validates against the shard's version if that is another
   */
  long commitAlone(long catalogVersion, LongConsumer newerCatalog);

  /**
   * Locks the shard's sequencer until {@link #log} or the end.
   *
   * @param validate whether to validate at once, without the other participants
   */
  CommitProtocol.Vote lock(long intentId, boolean validate);

  /** This shard, for the validation of the others. */
  CommitParty party();

  /** Validates while all participants are locked. */
  void validate(CommitParty others);

  /**
   * Appends the intent and the branch to the log and unlocks. It completes when a quorum has them.
   */
  CompletableFuture<Void> log(Intent intent);

  /**
   * Locks, validates and logs in one call, as the last participant.
   *
   * @param others the agreement of the other participants, which are locked
   * @return the intent, which they have to log too
   */
  Intent lockAndLog(CommitProtocol.Agreement others);

  /** Completes when a quorum has the intent of the next {@link #lockAndLog}. */
  @Pipelined
  CompletableFuture<Void> logged();

  /** All participants have logged. */
  @Pipelined
  void commit(Intent intent);

  /** Completes when the committed branch is applied. */
  CompletableFuture<Void> applied();

  /** Ends the branch. One that is logged keeps its locks until it is decided. */
  CompletableFuture<Void> end();
}
