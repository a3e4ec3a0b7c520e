package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Participant;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.state.SnapshotRegistry;
import io.phenixdb.storage.transaction.ForeignKeys.Release;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The branches of one distributed transaction: their common snapshot, catalog and savepoints, and
 * their commit. The branch on shard 0 always exists, and the others begin at their first use.
 * Confined to the transaction's thread, except that parallel readers may call {@link #on}.
 */
public final class Branches {
  private final ShardGroup group;
  private final TransactionSystem system;
  private final SnapshotRegistry.Pin pin;
  private final IntFunction<ConstraintScope> scopes;
  private final Branch home;
  private final AtomicReferenceArray<@Nullable Branch> byShard =
      new AtomicReferenceArray<>(ShardMap.MAX_SHARDS + 1);
  private final Participation participation = new Participation();

  /** The positions of the branches by their sum, for each position that was asked for. */
  private final NavigableMap<Integer, int[]> marks = new TreeMap<>();

  /** In the order of their shards. */
  private volatile List<Branch> begun = List.of();

  private boolean ended;

  /**
   * Begins a transaction.
   *
   * @param recorded false for work of the engine itself
   * @param scopes what the constraints of each shard's branch see
   */
  public Branches(
      ShardGroup group,
      IsolationLevel isolation,
      boolean readOnly,
      boolean recorded,
      IntFunction<ConstraintScope> scopes) {
    this.group = group;
    this.system = group.member(0).system;
    this.scopes = scopes;
    this.pin = system.state().snapshots().pin(() -> 0);
    try {
      DatabaseState.Published snapshot = group.snapshot();
      pin.moveTo(snapshot.timestamp());
      EngineTransaction.Options options =
          new EngineTransaction.Options(system.ids().next(), isolation, readOnly, recorded);
      this.home = register(0, system.begin(options, pin, snapshot.catalog()));
    } catch (RuntimeException e) {
      system.state().snapshots().unpin(pin);
      throw e;
    }
  }

  private Branch register(int shard, EngineTransaction local) {
    local.setScope(scopes.apply(shard));
    Branch branch = new Branch(shard, local);
    List<Branch> all = new ArrayList<>(begun);
    all.add(branch);
    all.sort(Comparator.comparingInt(Branch::shard));
    begun = all;
    byShard.set(shard, branch);
    return branch;
  }

  /** The branch on shard 0, which also has the sequences and the settings of the transaction. */
  public Transaction home() {
    return home.local();
  }

  /** The catalog with the transaction's changes. */
  public CatalogVersion catalog() {
    return home.local().writeSet().catalog();
  }

  /** The committed catalog of the snapshot. */
  public CatalogVersion committedCatalog() {
    return home.local().writeSet().base();
  }

  /** The branch on a shard. */
  public Branch on(int shard) {
    return byShard.get(shard) instanceof Branch branch ? branch : begin(shard);
  }

  private synchronized Branch begin(int shard) {
    if (byShard.get(shard) instanceof Branch branch) {
      return branch;
    }
    home.local().checkActive();
    group.awaitApplied(shard, pin.snapshot());
    return register(shard, home.local().branch(group.member(shard).system, shard));
  }

  /** The branches that have begun. */
  public List<Branch> begun() {
    return begun;
  }

  /** Changes the catalog on all shards. The rows of all shards are checked against the change. */
  public void change(CatalogChange change) {
    ShardMap map =
        change instanceof CatalogChange.SetShardMap set ? set.map() : catalog().sharding().map();
    IntStream.rangeClosed(1, map.count()).forEach(this::on);
    home.local().change(change);
    begun.stream().skip(1).forEach(branch -> branch.local().adopt(change, catalog()));
  }

  /**
   * As {@link Transaction#startStatement}.
   *
   * @param validation as for {@link #commit}, before the snapshot moves
   */
  public void startStatement(Consumer<CatalogVersion> validation) {
    home.local().checkActive();
    home.local().traces().endStatement();
    if (home().isolation().hasStatementSnapshots()) {
      DatabaseState.Published newest = newSnapshot();
      validation.accept(newest.catalog());
      begun.forEach(branch -> branch.local().requireNoLostRace());
      pin.moveTo(newest.timestamp());
      begun.forEach(branch -> branch.local().continueWith(newest.catalog()));
    }
  }

  /** As {@link Transaction#startAgain}. */
  public void startAgain() {
    participation.end();
    DatabaseState.Published newest = newSnapshot();
    pin.moveTo(newest.timestamp());
    begun.forEach(branch -> branch.local().startAgain(newest.catalog()));
    marks.clear();
  }

  private DatabaseState.Published newSnapshot() {
    DatabaseState.Published newest = group.snapshot();
    begun.forEach(branch -> group.awaitApplied(branch.shard(), newest.timestamp()));
    return newest;
  }

  /**
   * As {@link Transaction#position}. Branches only grow between rollbacks, so their sum is unique.
   */
  public int position() {
    int[] positions = new int[begun.getLast().shard() + 1];
    int sum = 0;
    for (Branch branch : begun) {
      positions[branch.shard()] = branch.local().position();
      sum += positions[branch.shard()];
    }
    marks.put(sum, positions);
    return sum;
  }

  private int[] positionsAt(int position) {
    int[] positions = position == 0 ? new int[0] : marks.get(position);
    if (positions == null) {
      throw new IllegalArgumentException("the transaction was never at position " + position);
    }
    return Arrays.copyOf(positions, ShardMap.MAX_SHARDS + 1);
  }

  /** As {@link Transaction#rollbackTo}. */
  public void rollbackTo(int position) {
    int[] positions = positionsAt(position);
    begun.forEach(branch -> branch.local().rollbackTo(positions[branch.shard()]));
    marks.tailMap(position, false).clear();
    participation.rollbackTo(position);
  }

  /** As {@link Transaction#participant}. */
  public Participant participant(Supplier<Participant> first) {
    home.local().checkActive();
    return participation.get(first);
  }

  /** As {@link Transaction#completeStatement}. */
  public void completeStatement(int position) {
    home.local().checkActive();
    int[] start = positionsAt(position);
    if (home.local().enforcesForeignKeys()) {
      applyActions(start.clone());
      begun.forEach(
          branch -> new ForeignKeys(branch.local()).requireParents(start[branch.shard()]));
    }
    for (Branch branch : begun) {
      PeriodKeys.complete(branch.local(), start[branch.shard()]);
      Exclusions.completeStatement(branch.local(), start[branch.shard()]);
    }
  }

  /** An action may end rows on any shard, so it repeats until no branch has new operations. */
  private void applyActions(int[] done) {
    for (List<Release> next = nextReleases(done); !next.isEmpty(); next = nextReleases(done)) {
      next.getFirst().keys().applyActions(next);
    }
  }

  /** The next release of any branch. For an update, also its parts on the other shards. */
  private List<Release> nextReleases(int[] done) {
    List<Release> releases = new ArrayList<>();
    for (Branch branch : begun) {
      if (new ForeignKeys(branch.local()).nextRelease(done[branch.shard()]) instanceof Release next
          && (releases.isEmpty() || isOneUpdate(releases.getFirst(), next))) {
        releases.add(next);
        done[branch.shard()] = next.position() + 1;
      }
    }
    return releases;
  }

  private boolean isOneUpdate(Release first, Release other) {
    return first.firstNew() >= 0
        && other.firstNew() >= 0
        && first.parent().id() == other.parent().id()
        && catalog().sharding().isPartitioned(first.parent().id());
  }

  /**
   * As {@link Transaction#commit}.
   *
   * @param validation given the newest catalog while no participant can change it; raises 40001 if
   *     the transaction has placed or sought rows in a way that no longer holds
   */
  public long commit(CommitWait wait, Consumer<CatalogVersion> validation) {
    home.local().checkActive();
    try {
      begun.forEach(branch -> branch.local().checkDeferred());
      return participation.exists()
          ? participation.commitBefore(() -> commitBranches(wait, validation))
          : commitBranches(wait, validation);
    } finally {
      rollback();
    }
  }

  private long commitBranches(CommitWait wait, Consumer<CatalogVersion> validation) {
    try {
      return begun.stream().allMatch(branch -> branch.local().writeSet().isEmpty())
          ? home.local().commit(wait)
          : new JointCommit(group, home, begun).run(wait, validation);
    } finally {
      end();
    }
  }

  /** As {@link Transaction#rollback}. */
  public void rollback() {
    if (!ended) {
      system.countRollback();
      end();
    }
  }

  private void end() {
    ended = true;
    begun.reversed().forEach(branch -> branch.local().end());
    participation.end();
  }
}
