package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.shard.replication.Intent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The three rounds of a commit across shards, of which only the second needs consensus. It has no
 * threads and no clock, so it also runs in simulated time.
 *
 * <p>No participant logs before all have voted. The last one to vote can therefore log at once,
 * which saves a round trip. A coordinator uses either {@link #voteAndLog}, or {@link #vote} and
 * {@link #log}.
 *
 * @param participants in the order of their shards
 */
public record CommitProtocol(List<? extends Participant> participants) {
  /** The leader of a shard, as the coordinator reaches it. */
  public interface Participant {
    /** The number of its shard. */
    int shard();

    /** Whether it is on the coordinator's node. */
    boolean isLocal();

    /** Proposes a timestamp, below which later commits of the shard wait for this one. */
    CompletableFuture<Vote> vote(long intentId);

    /** Appends the intent and its part to the log. It completes when a quorum has them. */
    CompletableFuture<Void> log(Intent intent);

    /** Adds its vote to the agreement of all others, and logs, in one request. */
    CompletableFuture<Logging> voteAndLog(Agreement others);

    /**
     * Says that all participants have logged.
     *
     * @param awaited whether it completes when the part is applied, or at once and without a reply
     */
    CompletableFuture<Void> commit(Intent intent, boolean awaited);
  }

  /**
   * What a participant tells the coordinator.
   *
   * @param timestamp the least at which it can commit
   * @param decidedThrough as {@link
   *     io.phenixdb.storage.shard.replication.CommitLedger#decidedThrough}
   */
  public record Vote(long timestamp, long catalogVersion, long decidedThrough) {}

  /** What the participants have agreed on. */
  public record Agreement(Intent intent, long catalogVersion) {
    /** With one more participant. The largest vote is the commit timestamp. */
    public Agreement with(int shard, Vote vote) {
      if (!intent.participants().isEmpty() && vote.catalogVersion() != catalogVersion) {
        // Only a shard that is being added can have missed a change.
        throw ShardParticipant.catalogChanged();
      }
      Map<Integer, Long> decided = new HashMap<>(intent.participants());
      decided.put(shard, vote.decidedThrough());
      long timestamp = Math.max(intent.timestamp(), vote.timestamp());
      return new Agreement(new Intent(intent.id(), timestamp, decided), vote.catalogVersion());
    }
  }

  /**
   * An intent on its way into logs.
   *
   * @param logged completes when a quorum of each log has it
   */
  public record Logging(Intent intent, CompletableFuture<Void> logged) {}

  /** Round 1: asks one participant after the other. */
  public CompletableFuture<Agreement> vote(long intentId) {
    CompletableFuture<Agreement> agreed =
        CompletableFuture.completedFuture(new Agreement(new Intent(intentId, 0, Map.of()), 0));
    for (Participant participant : participants) {
      agreed =
          agreed.thenCompose(earlier ->
              participant
                  .vote(intentId)
                  .thenApply(vote -> earlier.with(participant.shard(), vote)));
    }
    return agreed;
  }

  /** Round 2: all participants log at once. The transaction is committed when all logs have it. */
  public Logging log(Intent intent) {
    return new Logging(intent, onAll(participant -> participant.log(intent)));
  }

  /**
   * Rounds 1 and 2, for two or more participants that do not need each other to validate. If it
   * fails, all but the last have not logged, so nothing is committed.
   *
   * @param validation given the participants' catalog version before any logs
   */
  public CompletableFuture<Logging> voteAndLog(long intentId, LongConsumer validation) {
    CommitProtocol others = new CommitProtocol(participants.subList(0, participants.size() - 1));
    return others
        .vote(intentId)
        .thenCompose(agreement -> {
          validation.accept(agreement.catalogVersion());
          return participants.getLast().voteAndLog(agreement);
        })
        .thenApply(last ->
            new Logging(last.intent(), all(last.logged(), others.log(last.intent()).logged())));
  }

  /**
   * Round 3: tells the participants, and completes when the client may be answered. Snapshots wait
   * for the parts by themselves. Only the catalog and the status of transactions on shard 0 are
   * read without a snapshot.
   */
  public CompletableFuture<Void> commit(Intent intent) {
    return onAll(participant -> participant.commit(intent, intent.participants().containsKey(0)));
  }

  /** Calls all participants. Other nodes start before this one. */
  private CompletableFuture<Void> onAll(Function<Participant, CompletableFuture<Void>> call) {
    return all(
        participants.stream()
            .sorted(Comparator.comparing(Participant::isLocal))
            .map(participant -> started(() -> call.apply(participant)))
            .toArray(CompletableFuture[]::new));
  }

  /** Completes when all calls have, or fails with the first. */
  private static CompletableFuture<Void> all(CompletableFuture<?>... calls) {
    CompletableFuture<Void> result = CompletableFuture.allOf(calls);
    for (CompletableFuture<?> each : calls) {
      var unused =
          each.handle((_, failure) -> failure != null && result.completeExceptionally(failure));
    }
    return result;
  }

  /** The future of a call, which also holds the error of starting it. */
  static CompletableFuture<Void> started(Supplier<CompletableFuture<Void>> call) {
    try {
      return call.get();
    } catch (DatabaseException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
