package io.phenixdb.storage.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.replication.Intent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The three rounds of a commit across shards, of which only the second needs consensus. It has no
 * threads and no clock, so it also runs in simulated time.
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

    /** Locks the shard's sequencer. */
    CompletableFuture<Vote> lock(long intentId);

    /**
     * Appends the intent and its part to the log and unlocks. It completes when a quorum has them.
     */
    CompletableFuture<Void> log(Intent intent);

    /** Says that all participants have logged. It completes when the part is applied. */
    CompletableFuture<Void> commit(Intent intent);
  }

  /**
   * What a locked participant tells the coordinator.
   *
   * @param timestamp the least at which it can commit
   * @param decidedThrough as {@link io.phenixdb.storage.replication.CommitLedger#decidedThrough}
   */
  public record Vote(long timestamp, long catalogVersion, long decidedThrough) {}

  /** What the locked participants have agreed on. */
  public record Agreement(Intent intent, long catalogVersion) {}

  /** Round 1: locks one participant after the other. The largest vote is the commit timestamp. */
  public CompletableFuture<Agreement> lock(long intentId) {
    Map<Integer, Vote> votes = new HashMap<>();
    CompletableFuture<Void> locked = CompletableFuture.completedFuture(null);
    for (Participant participant : participants) {
      locked =
          locked
              .thenCompose(_ -> participant.lock(intentId))
              .thenAccept(vote -> votes.put(participant.shard(), vote));
    }
    return locked.thenApply(_ -> agree(intentId, votes));
  }

  private static Agreement agree(long intentId, Map<Integer, Vote> votes) {
    long catalogVersion = votes.values().iterator().next().catalogVersion();
    long timestamp = 0;
    for (Vote vote : votes.values()) {
      if (vote.catalogVersion() != catalogVersion) {
        // Only a shard that is being added can have missed a change.
        throw ShardParticipant.catalogChanged();
      }
      timestamp = Math.max(timestamp, vote.timestamp());
    }
    Map<Integer, Long> decided = new HashMap<>();
    votes.forEach((shard, vote) -> decided.put(shard, vote.decidedThrough()));
    return new Agreement(new Intent(intentId, timestamp, decided), catalogVersion);
  }

  /** Round 2: all participants log at once. The transaction is committed when this completes. */
  public CompletableFuture<Void> log(Intent intent) {
    return onAll(participant -> participant.log(intent));
  }

  /**
   * Round 3: tells the participants, and completes when the client may be answered. Snapshots wait
   * for the parts by themselves. Only the catalog and the status of transactions on shard 0 are
   * read without a snapshot.
   */
  public CompletableFuture<Void> commit(Intent intent) {
    CompletableFuture<Void> applied = onAll(participant -> participant.commit(intent));
    return intent.participants().containsKey(0) ? applied : CompletableFuture.completedFuture(null);
  }

  /** Completes when all calls have, or fails with the first. Other nodes start before this one. */
  private CompletableFuture<Void> onAll(Function<Participant, CompletableFuture<Void>> call) {
    CompletableFuture<?>[] calls =
        participants.stream()
            .sorted(Comparator.comparing(Participant::isLocal))
            .map(participant -> started(() -> call.apply(participant)))
            .toArray(CompletableFuture[]::new);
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
