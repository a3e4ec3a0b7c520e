package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.Participants;
import io.phenixdb.storage.transaction.CommitSequencer.Staged;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The commit of a transaction on one or more shards, in one round of log writes.
 *
 * <ol>
 *   <li>Lock the participants' sequencers in the order of their shards, and validate all branches.
 *   <li>Draw one timestamp, and append each branch to its shard's log, after a PREPARE record that
 *       lists the participants. Unlock.
 *   <li>Sync the logs in parallel. The commit is decided once it is durable on all participants,
 *       and every earlier distributed commit on them is decided.
 *   <li>Each participant applies it in the order of its log.
 * </ol>
 *
 * <p>No decision is logged. Recovery discards an incomplete commit and all that follows it in the
 * participants' logs, none of which was visible or acknowledged. Used for one commit.
 */
final class JointCommit {
  private final ShardGroup group;

  private final long unsafeCeilings;
  private final List<LocalBranch> participants;

  /** One for each participant. */
  private final List<BulkCommit> bulk = new ArrayList<>();

  JointCommit(ShardGroup group, List<LocalBranch> participants, long unsafeCeilings) {
    this.group = group;
    this.participants = participants;
    this.unsafeCeilings = unsafeCeilings;
  }

  private static CommitSequencer sequencer(LocalBranch branch) {
    return branch.local().system().sequencer();
  }

  private boolean isDistributed() {
    return participants.size() > 1;
  }

  /** Commits, and returns the timestamp. */
  long run(CommitWait wait, Consumer<CatalogVersion> validation) {
    participants.forEach(branch -> bulk.add(sequencer(branch).prepare(branch.local(), wait)));
    List<InFlight> flights;
    try {
      for (int i = 0; i < bulk.size(); i++) {
        sequencer(participants.get(i)).logRows(bulk.get(i));
      }
      flights = propose(validation);
    } finally {
      bulk.forEach(BulkCommit::close);
    }
    await(flights, wait);
    if (flights.getFirst().durability == Durability.ON) {
      group.ceilingsAreSafe(unsafeCeilings);
    }

    return flights.getFirst().timestamp;
  }

  private List<InFlight> propose(Consumer<CatalogVersion> validation) {
    participants.forEach(branch -> sequencer(branch).lock().lock());
    try {
      validate(validation);
      return log();
    } finally {
      participants.forEach(branch -> sequencer(branch).lock().unlock());
    }
  }

  private void validate(Consumer<CatalogVersion> validation) {
    participants.forEach(branch -> sequencer(branch).validator().drainFor(branch.local()));
    CatalogVersion latest = catalog(participants.getFirst());
    for (LocalBranch branch : participants) {
      // Only a shard that is being added can have missed a change.
      if (catalog(branch).version() != latest.version()) {
        throw CommitValidator.conflict("the catalog");
      }
    }
    validation.accept(latest);
    List<CommitParty> parties =
        participants.stream()
            .map(branch -> sequencer(branch).validator().party(branch.local()))
            .toList();
    for (int i = 0; i < parties.size(); i++) {
      LocalBranch branch = participants.get(i);
      sequencer(branch).validator().validate(branch.local(), CommitParty.others(parties, i));
    }
  }

  private static CatalogVersion catalog(LocalBranch branch) {
    return branch.local().system().state().published().catalog();
  }

  private List<InFlight> log() {
    boolean ownMoment =
        participants.stream().anyMatch(branch -> CommitTimes.areIn(branch.local().writeSet()));
    long timestamp = group.announce(participants, participants.getFirst().local().id(), ownMoment);
    List<Staged> staged = new ArrayList<>();
    try {
      for (int i = 0; i < participants.size(); i++) {
        LocalBranch branch = participants.get(i);
        staged.add(sequencer(branch).stage(branch.local(), timestamp, bulk.get(i)));
      }
      if (isDistributed()) {
        reserve(staged);
      }
    } catch (RuntimeException | Error e) {
      staged.forEach(each -> each.room().release());
      participants.forEach(branch -> group.resolve(branch.shard(), timestamp));
      throw e;
    }
    List<InFlight> flights =
        isDistributed() ? logOnAll(staged) : List.of(logOnOne(staged.getFirst()));
    for (int i = 0; i < flights.size(); i++) {
      participants.get(i).setEffects(staged.get(i).effects());
      int shard = participants.get(i).shard();
      var unused = flights.get(i).done.thenRun(() -> group.resolve(shard, timestamp));
    }
    return flights;
  }

  private Participants names() {
    return new Participants(participants.stream().map(Branch::shard).toList());
  }

  /** A full disk must refuse the commit before any shard has logged it, or it would be in doubt. */
  private void reserve(List<Staged> staged) {
    for (int i = 0; i < staged.size(); i++) {
      Staged part = staged.get(i);
      LogRecord prepare = names().toRecord(part.effects());
      CommitLog log = sequencer(participants.get(i)).log();
      log.reserve(
          part.records() instanceof List<LogRecord> records
              ? Stream.concat(Stream.of(prepare), records.stream()).iterator()
              : EffectsCodec.encodeOneByOne(part.effects(), prepare, log.isShared()));
    }
  }

  private InFlight logOnOne(Staged staged) {
    CommitSequencer sequencer = sequencer(participants.getFirst());
    Durability durability = staged.transaction().durability();
    return sequencer.track(staged, sequencer.enqueue(staged, null, durability), durability, false);
  }

  /**
   * It always syncs: a part that a crash takes back would take later commits of other shards with
   * it.
   */
  private List<InFlight> logOnAll(List<Staged> staged) {
    Participants names = names();
    List<CompletableFuture<LogPosition>> logged = new ArrayList<>();
    List<CompletableFuture<?>> conditions = new ArrayList<>();
    for (int i = 0; i < staged.size(); i++) {
      LocalBranch branch = participants.get(i);
      logged.add(enqueue(branch, staged.get(i), names));
      conditions.add(logged.getLast());
      conditions.add(group.member(branch.shard()).decided);
    }
    CompletableFuture<Void> decided =
        CompletableFuture.allOf(conditions.toArray(CompletableFuture[]::new));
    List<InFlight> flights = new ArrayList<>();
    for (int i = 0; i < staged.size(); i++) {
      LocalBranch branch = participants.get(i);
      CompletableFuture<LogPosition> own = logged.get(i);
      group.member(branch.shard()).decided = decided;
      flights.add(
          sequencer(branch)
              .track(staged.get(i), decided.thenCompose(_ -> own), Durability.ON, true));
    }
    return flights;
  }

  /** Other shards may have their part by now, so a failure must reach them as one of the log. */
  private static CompletableFuture<LogPosition> enqueue(
      LocalBranch branch, Staged staged, Participants names) {
    try {
      return sequencer(branch).enqueue(staged, names.toRecord(staged.effects()), Durability.ON);
    } catch (RuntimeException | OutOfMemoryError e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void await(List<InFlight> flights, CommitWait wait) {
    if (!flights.getFirst().future.isDone()) {
      participants.stream().skip(1).forEach(branch -> sequencer(branch).log().handOver());
      sequencer(participants.getFirst()).log().advance(flights.getFirst().durability);
    }
    wait.await(
        CompletableFuture.allOf(
            flights.stream().map(flight -> flight.done).toArray(CompletableFuture[]::new)));
    flights.forEach(InFlight::requireApplied);
  }
}
