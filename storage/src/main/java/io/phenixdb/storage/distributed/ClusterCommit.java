package io.phenixdb.storage.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.replication.Intent;
import io.phenixdb.storage.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.ShardAccess;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The coordinator's side of a commit, in one round of consensus. Used for one commit.
 *
 * <ol>
 *   <li>Lock the participants' sequencers in the order of their shards, and validate. Each proposes
 *       a timestamp, and the largest becomes that of the commit.
 *   <li>Have all log the {@link Intent} and their parts at once, and unlock. The transaction is
 *       committed when all logs have them.
 *   <li>Tell the participants, which apply their parts and log the decision for their followers.
 * </ol>
 *
 * <p>The coordinator stores nothing and never decides on an abort: see {@link IntentRecovery}.
 */
record ClusterCommit(
    ClusterNode node, ShardAccess.Commit commit, Function<Branch, BranchService> services) {
  /** Commits, and returns the timestamp. */
  long run() {
    Branch first = commit.participants().getFirst();
    if (commit.participants().size() == 1) {
      return commitAlone(first);
    }
    return first instanceof LocalBranch home && home.changesCatalog()
        ? node.snapshots().changingCatalog(this::commitJointly)
        : commitJointly();
  }

  static DatabaseException inDoubt(DatabaseException cause) {
    return new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "it is not known yet whether the transaction was committed, because a shard became unavailable; look for its rows before you run it again",
        cause);
  }

  /** The future of a call, which also holds the error of starting it. */
  static CompletableFuture<Void> started(Supplier<CompletableFuture<Void>> call) {
    try {
      return call.get();
    } catch (DatabaseException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private long commitAlone(Branch branch) {
    CatalogVersion known = node.catalog();
    commit.validation().accept(known);
    boolean wasLost = branch.isLost();
    try {
      return services.apply(branch).commitAlone(known.version(), this::validateAgainst);
    } catch (DatabaseException e) {
      throw !wasLost && branch instanceof RemoteBranch remote && remote.conversation().wasCutOff()
          ? inDoubt(e)
          : e;
    }
  }

  private void validateAgainst(long catalogVersion) {
    CatalogVersion latest = node.awaitCatalog(catalogVersion);
    if (latest.version() != catalogVersion) {
      throw ShardParticipant.catalogChanged();
    }
    commit.validation().accept(latest);
  }

  private long commitJointly() {
    List<BranchService> all = commit.participants().stream().map(services).toList();
    Intent intent = lock();
    if (commit.crossChecked()) {
      List<CommitParty> parties = all.stream().map(BranchService::party).toList();
      for (int i = 0; i < all.size(); i++) {
        all.get(i).validate(CommitParty.others(parties, i));
      }
    }
    try {
      QuorumWait.join(onAll(all, service -> service.log(intent)));
    } catch (DatabaseException failure) {
      all.forEach(service -> started(service::end));
      node.recovery().requireCommitted(intent, failure);
      return intent.timestamp();
    }
    // It is committed whatever happens now, and snapshots wait until it is applied. Only the
    // catalog
    // and the status of transactions on shard 0 are read without one.
    CompletableFuture<Void> applied = onAll(all, service -> service.commit(intent));
    if (intent.participants().containsKey(0)) {
      QuorumWait.completes(applied, QuorumWait.LIMIT_MILLIS);
    }
    return intent.timestamp();
  }

  private Intent lock() {
    long id = ThreadLocalRandom.current().nextLong() | 1;
    long timestamp = 0;
    Map<Integer, Long> participants = new HashMap<>();
    Set<Long> catalogVersions = new HashSet<>();
    for (Branch branch : commit.participants()) {
      BranchService.Vote vote = services.apply(branch).lock(id, !commit.crossChecked());
      timestamp = Math.max(timestamp, vote.timestamp());
      participants.put(branch.shard(), vote.decidedThrough());
      catalogVersions.add(vote.catalogVersion());
    }
    if (catalogVersions.size() > 1) { // Only a shard that is being added can have missed a change.
      throw ShardParticipant.catalogChanged();
    }
    validateAgainst(catalogVersions.iterator().next());
    return new Intent(id, timestamp, participants);
  }

  /** Completes when all calls have, or fails with the first. Other nodes start before this one. */
  private static CompletableFuture<Void> onAll(
      List<BranchService> all, Function<BranchService, CompletableFuture<Void>> call) {
    CompletableFuture<?>[] calls =
        all.stream()
            .sorted(Comparator.comparing(HostedBranch.class::isInstance))
            .map(service -> started(() -> call.apply(service)))
            .toArray(CompletableFuture[]::new);
    CompletableFuture<Void> result = CompletableFuture.allOf(calls);
    for (CompletableFuture<?> each : calls) {
      var unused =
          each.handle((_, failure) -> failure != null && result.completeExceptionally(failure));
    }
    return result;
  }
}
