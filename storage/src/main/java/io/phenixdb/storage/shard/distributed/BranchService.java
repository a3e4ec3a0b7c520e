package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.BranchWrite;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.CommitQueue;
import io.phenixdb.storage.transaction.ConstraintRows;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A branch at its shard's leader, as the coordinator calls it. */
@WireName("BranchService")
interface BranchService {
  /** Begins the branch; false if this node does not lead the shard. */
  @MethodId(1850027892)
  boolean begin(int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait);

  /**
   * Tries to {@link #begin}, for a write that follows in the same request.
   *
   * @param mayLag whether it may begin in an older snapshot
   */
  @Pipelined
  @MethodId(2312)
  void beginForWrite(
      int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait, boolean mayLag);

  @MethodId(1861125188)
  Transaction transaction();

  @MethodId(-89975448)
  BranchOperations operations();

  /** As {@link Transaction#setCaller}, with a caller that is unique in the cluster. */
  @Pipelined
  @MethodId(21361638)
  void setCaller(String caller, boolean ofOneStatement);

  /** Runs an encoded {@link ShardTask}, which is cancelled when a future completes. */
  @MethodId(1680089098)
  BatchCursor run(byte[] task, CompletableFuture<Void> unwanted);

  /** As {@link Branch#write}. */
  @MethodId(2313)
  BranchWrite.@Nullable Result insert(BranchWrite.Insert insert, BranchWrite.Options options);

  /** The same for an encoded {@link ShardTask}, which is cancelled when a future completes. */
  @MethodId(2314)
  BranchWrite.@Nullable Result modify(
      byte[] task, CompletableFuture<Void> unwanted, BranchWrite.Options options);

  /**
   * Commits a transaction that has no other participant, and returns its timestamp.
   *
   * @param catalogVersion that the coordinator has validated against
   * @param newerCatalog validates against the shard's version if that is another
   */
  @MethodId(-2056318074)
  long commitAlone(long catalogVersion, LongConsumer newerCatalog);

  /**
   * Waits until a large branch may {@link #logRows}. Other large commits of the shard then wait
   * until this one is logged, so the coordinator asks in the order of the shards. Nodes of release
   * 0.5.0 report no branch as large.
   */
  @MethodId(2702)
  void takeRowsTurn();

  /** Logs the rows of such a branch before the vote, while other commits overtake it. */
  @MethodId(2700)
  void logRows();

  /** Enters the shard's {@link CommitQueue}; null while that is closed. */
  @MethodId(2315)
  CommitProtocol.@Nullable Vote propose(long intentId);

  /**
   * Proposes and logs in one call, as the last participant.
   *
   * @param others the agreement of the other participants, which have proposed
   * @return the intent, which they have to log too; null while the queue is closed
   */
  @MethodId(2316)
  @Nullable Intent proposeAndLog(CommitProtocol.Agreement others);

  /** Leaves the queue, because that of another participant is closed. */
  @Pipelined
  @MethodId(2317)
  void withdraw();

  /** Takes its place in the queue, for a commit that the coordinator validates. */
  @Pipelined
  @MethodId(2318)
  void reserveTurn(long timestamp);

  /** Waits for that place to come first, and then does as {@link #lock}. */
  @MethodId(2319)
  void awaitTurn(boolean validate);

  /**
   * Closes the queue, and locks the shard's sequencer until {@link #log} or the end.
   *
   * @param validate whether to validate at once, without the other participants
   */
  @MethodId(-1885991889)
  CommitProtocol.Vote lock(long intentId, boolean validate);

  /** This shard, for the validation of the others. */
  @MethodId(603453964)
  CommitParty party();

  /** Validates while all participants are locked. */
  @MethodId(330415089)
  void validate(CommitParty others);

  /**
   * Appends the intent and the branch to the log: at once if it is locked, or else after validating
   * in its turn. It completes when a quorum has them.
   */
  @MethodId(2001991726)
  CompletableFuture<Void> log(Intent intent);

  /**
   * Locks, validates and logs in one call, as the last participant.
   *
   * @param others the agreement of the other participants, which are locked
   * @return the intent, which they have to log too
   */
  @MethodId(2065183380)
  Intent lockAndLog(CommitProtocol.Agreement others);

  /** Completes when a quorum has the intent of {@link #lockAndLog} or {@link #proposeAndLog}. */
  @Pipelined
  @MethodId(-1936385282)
  CompletableFuture<Void> logged();

  /** All participants have logged. */
  @Pipelined
  @MethodId(377342647)
  void commit(Intent intent);

  /** Completes when the committed branch is applied. */
  @MethodId(-203902813)
  CompletableFuture<Void> applied();

  /** Ends the branch. One that is logged keeps its locks until it is decided. */
  @MethodId(40002561)
  CompletableFuture<Void> end();
}
