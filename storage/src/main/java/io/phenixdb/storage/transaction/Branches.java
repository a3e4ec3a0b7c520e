package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.Participant;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.NamedCommits;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.transaction.BranchOperations.Settings;
import io.phenixdb.storage.transaction.BranchOperations.Snapshot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branches of one distributed transaction: their common snapshot, catalog and savepoints, and
 * their commit. Each begins at its first use. Confined to the transaction's thread, except that
 * parallel readers may call {@link #on}.
 */
public final class Branches {
  private final TransactionSystem system;
  private final ShardAccess access;
  private final Mode mode;
  private final IntFunction<ConstraintScope> scopes;
  private final SnapshotRegistry.Pin pin;
  private final Map<Integer, Branch> byShard = new ConcurrentSkipListMap<>();
  private final Participation participation = new Participation();

  /** The shards on which constraints have looked for rows. They take part in the commit. */
  private final BitSet consulted = new BitSet();

  /** The shards whose branches move to the snapshot only when they are next used. */
  private final Set<Integer> behind = ConcurrentHashMap.newKeySet();

  private final BranchPositions positions = new BranchPositions();
  private final ShippedWrites shipped;

  /** In the order of their shards. */
  private volatile List<Branch> begun = List.of();

  private DatabaseState.Published snapshot;
  private final SnapshotStack stack = new SnapshotStack(this::snapshot, this::moveAllTo);
  private long firstSnapshot;
  private Settings settings;
  private long id;
  private boolean ended;
  private int lockMarks;
  private int readPosition = Transaction.LATEST;
  private boolean crossChecked;

  /**
   * What kind of transaction it is.
   *
   * @param recorded false for work of the engine itself
   */
  public record Mode(IsolationLevel isolation, boolean readOnly, boolean recorded) {}

  /**
   * Begins a transaction.
   *
   * @param system of shard 0 on this node
   * @param scopes what the constraints of each shard's branch see
   */
  public Branches(
      TransactionSystem system,
      ShardAccess access,
      Mode mode,
      IntFunction<ConstraintScope> scopes) {
    this.system = system;
    this.access = access;
    this.mode = mode;
    this.scopes = scopes;
    this.shipped = new ShippedWrites(this, access, system);
    this.id = system.ids().next();
    this.settings = new Settings(0, true, null, system.durability());
    this.pin = system.state().snapshots().pin(() -> 0);
    try {
      this.snapshot = access.snapshot(0);
    } catch (RuntimeException e) {
      system.state().snapshots().unpin(pin);
      throw e;
    }
    this.firstSnapshot = snapshot.timestamp();
    pin.moveTo(firstSnapshot);
  }

  /** As {@link Transaction#id}. */
  public long id() {
    return id;
  }

  /** As {@link Transaction#name}. Shard 0 answers for the outcome. */
  public long name() {
    id = home().name();
    return id;
  }

  /** What it was begun with. */
  public Mode mode() {
    return mode;
  }

  /** The current snapshot. */
  public DatabaseState.Published snapshot() {
    return snapshot;
  }

  /** The settings of all branches. */
  public Settings settings() {
    return settings;
  }

  /** Changes the settings of all branches. */
  public void configure(Settings changed) {
    settings = changed;
    unlessLost(branch -> branch.operations().configure(changed));
  }

  /** A branch whose node was lost fails its next use and the commit, so it need not fail this. */
  private void unlessLost(Consumer<Branch> action) {
    for (Branch branch : begun) {
      try {
        action.accept(branch);
      } catch (DatabaseException e) {
        if (!branch.isLost()) {
          throw e;
        }
      }
    }
  }

  /** What the constraints of a shard's branch see. */
  public ConstraintScope scope(int shard) {
    return scopes.apply(shard);
  }

  /** The branch on shard 0, which also has the sequences. */
  public Transaction home() {
    return on(0).transaction();
  }

  /** The catalog with the transaction's changes. */
  public CatalogVersion catalog() {
    return byShard.get(0) instanceof LocalBranch home ? home.catalog() : snapshot.catalog();
  }

  /** The committed catalog that those changes were made to. */
  public CatalogVersion committedCatalog() {
    return byShard.get(0) instanceof LocalBranch home
        ? home.local().writeSet().base()
        : snapshot.catalog();
  }

  /** The branch on a shard. */
  public Branch on(int shard) {
    resume();
    if (byShard.get(shard) instanceof Branch branch) {
      catchUp(branch);
      return branch;
    }
    beginOn(shard);
    return requireNonNull(byShard.get(shard));
  }

  private void catchUp(Branch branch) {
    if (behind.contains(branch.shard())) {
      branch.operations().startStatement(Snapshot.of(snapshot));
      behind.remove(branch.shard());
    }
  }

  /**
   * Begins the branches on some shards that have none yet, and moves the others to the snapshot.
   */
  public synchronized void beginOn(int... shards) {
    Arrays.stream(shards).mapToObj(byShard::get).filter(Objects::nonNull).forEach(this::catchUp);
    int[] missing = Arrays.stream(shards).filter(shard -> byShard.get(shard) == null).toArray();
    if (missing.length == 0) {
      return;
    }
    BranchOperations.Start start = start();
    try {
      access.forEach(missing, shard -> add(access.begin(shard, start, this)));
    } finally {
      begun = List.copyOf(byShard.values());
    }
  }

  BranchOperations.Start start() {
    checkActive();
    return new BranchOperations.Start(
        mode.isolation(),
        mode.readOnly(),
        mode.recorded(),
        firstSnapshot,
        Snapshot.of(snapshot),
        settings);
  }

  private void add(Branch branch) {
    byShard.put(branch.shard(), branch);
    if (lockMarks > 0) {
      branch.operations().markLocks(lockMarks);
    }
    if (readPosition != Transaction.LATEST) {
      branch.transaction().readAt(0);
    }
  }

  /** The writes that take one request each. */
  public ShippedWrites shipped() {
    return shipped;
  }

  /**
   * The branch on a shard for a {@link BranchWrite}, which begins it if necessary.
   *
   * @param mayLag whether it may stay behind the snapshot
   */
  Branch forWrite(int shard, boolean mayLag) {
    resume();
    if (!hasBegun(shard)) {
      add(access.beginForWrite(shard, start(), this, mayLag));
      begun = List.copyOf(byShard.values());
      if (mayLag) {
        behind.add(shard);
      }
    }
    return mayLag ? requireNonNull(byShard.get(shard)) : on(shard);
  }

  /** The snapshot if a branch is behind it, and else null. */
  @Nullable Snapshot lagOf(Branch branch) {
    return behind.contains(branch.shard()) ? Snapshot.of(snapshot) : null;
  }

  /** Whether a routine or an upsert will return to an older snapshot. */
  boolean hasSavedSnapshot() {
    return !stack.isEmpty();
  }

  /** Whether no other branch than that of a shard would take part in the commit. */
  boolean canCommitAlone(int shard) {
    return consulted.isEmpty()
        && !isNamed()
        && !participation.exists()
        && begun.stream()
            .allMatch(branch -> branch.shard() == shard || !branch.status().participates());
  }

  /**
   * Takes an intention lock on shard 0 if this node leads it, or if {@link
   * ShardAccess#orderWriters} has asked for that. A schema change locks that shard first, so the
   * two cannot deadlock over the other shards.
   */
  public void lockAtHome(TableDefinition table, LockStrength ofRows) {
    if (system.sequencer().log().isLeading() && on(0) instanceof LocalBranch home) {
      home.local().checkWritable();
      home.local().schemaLocks().lockForRows(table, ofRows);
    } else if (access.isOrdered()) {
      home()
          .lock(
              table,
              ofRows == LockStrength.EXCLUSIVE ? LockMode.ROW_EXCLUSIVE : LockMode.ROW_SHARE,
              false);
    }
  }

  /**
   * Whether its next lock is its first, in a cluster. One such lock needs no {@link #lockAtHome}.
   */
  public boolean mayLockOneShardAlone() {
    return begun.isEmpty() && access.snapshotsWait() && !access.isOrdered();
  }

  void drop(Branch branch) {
    access.end(branch);
    byShard.remove(branch.shard());
    behind.remove(branch.shard());
    begun = List.copyOf(byShard.values());
  }

  /**
   * The branch on a shard for a constraint. The shard then takes part in the commit, to check it
   * again.
   */
  public BranchOperations consult(int shard) {
    crossChecked = true;
    return consultOwn(shard);
  }

  /** The same for a constraint of that shard's own branch, which can check it by itself. */
  public BranchOperations consultOwn(int shard) {
    consulted.set(shard);
    return on(shard).operations();
  }

  /** The reads that need no branch. */
  public BranchlessReads branchless() {
    return new BranchlessReads(this, access);
  }

  /** The highest shard on which it has a branch, or 0. */
  public int lastShard() {
    List<Branch> all = begun;
    return all.isEmpty() ? 0 : all.getLast().shard();
  }

  /** Whether it has written on a shard, if only rows that it has deleted again. */
  public boolean hasWritten(int shard) {
    return byShard.get(shard) instanceof Branch branch && branch.status().position() > 0;
  }

  /** Whether it has a branch on a shard. */
  public boolean hasBegun(int shard) {
    return byShard.containsKey(shard);
  }

  /** The branches that have begun. */
  public List<Branch> begun() {
    return begun;
  }

  private void checkActive() {
    checkOpen();
    resume();
  }

  private void checkOpen() {
    if (ended) {
      throw new DatabaseException(
          SqlState.INVALID_TRANSACTION_STATE, "transaction " + id + " has ended; begin a new one");
    }
    system.checkOpen();
  }

  /**
   * Changes the catalog on all shards. The rows of all shards are checked against the change.
   *
   * @throws DatabaseException 25006 on a node that does not lead shard 0
   */
  public void change(CatalogChange change) {
    LocalBranch home =
        beginOnAll(
            change instanceof CatalogChange.SetShardMap set
                ? set.layout()
                : catalog().sharding().layout());
    home.transaction().change(change);
    begun.stream()
        .skip(1)
        .forEach(branch -> branch.operations().adopt(change, catalog().version()));
  }

  /**
   * Begins the branches for a catalog change, and returns that of shard 0. It fails like {@link
   * #change}.
   */
  public LocalBranch beginOnAll(ShardLayout layout) {
    if (!system.sequencer().log().isLeading() || !(on(0) instanceof LocalBranch home)) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "this node can change rows but not definitions; connect to the leader that sys.nodes names, or start the nodes with --forward-writes and leave forward_transactions on");
    }
    beginOn(IntStream.rangeClosed(1, layout.groupCount()).toArray());
    return home;
  }

  /**
   * As {@link ChangeScope#readNewest}, with the validation of {@link #startStatement}. The catalog
   * stays.
   */
  public void readNewest(Consumer<CatalogVersion> validation, Runnable work) {
    DatabaseState.Published newest = access.snapshot(0);
    validation.accept(newest.catalog());
    begun.forEach(this::catchUp);
    DatabaseState.Published own = snapshot;
    snapshot = new DatabaseState.Published(newest.timestamp(), own.catalog());
    stack.save();
    try {
      begun.forEach(branch -> branch.operations().beginVisit(Snapshot.of(newest)));
      work.run();
    } finally {
      stack.restore();
      snapshot = own;
      unlessLost(branch -> branch.operations().endVisit());
    }
  }

  /**
   * As {@link Transaction#startStatement}.
   *
   * @param validation as for {@link #commit}, before the snapshot moves
   */
  public void startStatement(Consumer<CatalogVersion> validation) {
    checkOpen();
    if (!mode.isolation().hasStatementSnapshots()) {
      return;
    }
    DatabaseState.Published newest = newest(validation);
    if (access.snapshotsWait()
        && stack.isEmpty()
        && newest.catalog().version() == snapshot.catalog().version()) {
      // Most statements use few shards, and need not wait for the commits of the others.
      snapshot = newest;
      pin.moveTo(newest.timestamp());
      begun.forEach(branch -> behind.add(branch.shard()));
    } else {
      moveAllTo(newest);
    }
  }

  /** As {@link Transaction#renewSnapshot}, with the validation of {@link #startStatement}. */
  public void renewSnapshot(Consumer<CatalogVersion> validation) {
    checkOpen();
    moveToNewest(validation);
    firstSnapshot = snapshot.timestamp();
  }

  /** As {@link Transaction#releaseSnapshot}. */
  public void releaseSnapshot() {
    boolean renews = mode.isolation().hasStatementSnapshots();
    if (pin.isSuspended()
        || pin.isNarrow()
        || ended
        || begun.stream()
            .map(Branch::status)
            .anyMatch(status -> status.position() > 0 || (renews && status.participates()))) {
      return;
    }
    localOperations().forEach(BranchOperations::releaseSnapshot);
    if (renews) {
      pin.suspend();
    } else {
      pin.narrow(mode.isolation() == IsolationLevel.SERIALIZABLE);
    }
    access.setIdle(true);
  }

  private Stream<BranchOperations> localOperations() {
    return begun.stream().filter(LocalBranch.class::isInstance).map(Branch::operations);
  }

  /** Takes a new snapshot if the last one was released. */
  private void resume() {
    if (pin.isSuspended()) {
      moveToNewest(_ -> {});
    } else {
      widenPin();
    }
  }

  private void widenPin() {
    if (pin.isNarrow()) {
      pin.widen(() -> system.state().published().timestamp());
      localOperations().forEach(BranchOperations::retainSnapshots);
      access.setIdle(false);
    }
  }

  private void resumePin() {
    widenPin();
    if (pin.isSuspended()) {
      access.setIdle(false);
      system.state().snapshots().resume(pin);
    }
  }

  private void moveToNewest(Consumer<CatalogVersion> validation) {
    moveAllTo(newest(validation));
  }

  private DatabaseState.Published newest(Consumer<CatalogVersion> validation) {
    resumePin();
    DatabaseState.Published newest = access.snapshot(0);
    validation.accept(newest.catalog());
    return newest;
  }

  /** The pin protects a saved snapshot on all shards, as it does for a branch that begins late. */
  private void moveAllTo(DatabaseState.Published other) {
    snapshot = other;
    if (stack.isEmpty()) {
      pin.moveTo(other.timestamp());
    }
    begun.forEach(branch -> branch.operations().startStatement(Snapshot.of(other)));
    behind.clear();
  }

  /** As {@link Transaction#saveSnapshot}. */
  public void saveSnapshot() {
    resume();
    stack.save();
  }

  /** As {@link Transaction#restoreSnapshot}. */
  public void restoreSnapshot() {
    stack.restore();
  }

  private void moveTo(DatabaseState.Published other) {
    if (other.timestamp() < snapshot.timestamp()) {
      system.state().snapshots().rewind(pin, other.timestamp());
    }
    snapshot = other;
    pin.moveTo(other.timestamp());
  }

  /** As {@link Transaction#startAgain}. */
  public void startAgain() {
    resumePin();
    startAt(access.snapshot(0));
  }

  /** Discards all work, and continues at a snapshot. An older snapshot must already be pinned. */
  public void startAt(DatabaseState.Published other) {
    resumePin();
    participation.end();
    moveTo(other);
    firstSnapshot = other.timestamp();
    consulted.clear();
    crossChecked = false;
    positions.clear();
    behind.clear();
    for (Branch branch : begun) {
      try {
        branch.operations().startAgain(Snapshot.of(other));
      } catch (DatabaseException e) {
        if (branch.shard() == 0 && isNamed()) {
          throw e;
        }
        drop(branch); // Its shard has another leader, where it begins again.
      }
    }
  }

  private boolean isNamed() {
    return (id & NamedCommits.NAMED) != 0;
  }

  /** As {@link Transaction#position}. */
  public int position() {
    return positions.mark(begun);
  }

  private int[] positionsAt(int position) {
    return positions.at(position, Math.max(begun.size(), catalog().sharding().groupCount() + 1));
  }

  /**
   * As {@link Transaction#readAt}. All branches learn it at once, because an open fragment may
   * obtain further readers.
   */
  public void readAt(int position) {
    if (position != readPosition && !ended && shipped.commitTimestamp() == 0) {
      readPosition = position;
      int[] byBranch = position == Transaction.LATEST ? null : positionsAt(position);
      unlessLost(branch ->
          branch.transaction().readAt(byBranch == null ? position : byBranch[branch.shard()]));
    }
  }

  /** As {@link Transaction#readPosition}. */
  public int readPosition() {
    return readPosition;
  }

  /** As {@link Transaction#rollbackTo}. */
  public void rollbackTo(int position) {
    checkOpen();
    shipped.requireUncommitted();
    int[] byBranch = positionsAt(position);
    unlessLost(branch -> {
      if (branch.status().position() != byBranch[branch.shard()]) {
        branch.transaction().rollbackTo(byBranch[branch.shard()]);
      }
    });
    positions.forgetAfter(position);
    participation.rollbackTo(position);
  }

  /** As {@link Transaction#markLocks}. */
  public int markLocks() {
    lockMarks++;
    unlessLost(branch -> branch.operations().markLocks(lockMarks));
    return lockMarks;
  }

  /** As {@link Transaction#releaseLocks}. */
  public void releaseLocks(int mark) {
    unlessLost(branch -> branch.operations().releaseLocks(mark));
  }

  /** As {@link Transaction#participant}. */
  public Participant participant(Supplier<Participant> first) {
    checkActive();
    return participation.get(first);
  }

  /** As {@link Transaction#completeStatement}. */
  public void completeStatement(int position) {
    check(checks -> checks.complete(positionsAt(position)));
  }

  /** As {@link Transaction#applyActions}. */
  public void applyActions(int from, int to) {
    int[] end = positionsAt(to);
    check(checks -> checks.applyActions(positionsAt(from), shard -> end[shard]));
  }

  /** As {@link Transaction#checkForeignKeys}. */
  public void checkForeignKeys(int from, int to, Transaction.Due due) {
    check(checks -> checks.checkForeignKeys(positionsAt(from), positionsAt(to), due));
  }

  private void check(Consumer<StatementChecks> work) {
    checkActive();
    if (shipped.commitTimestamp() == 0) {
      stack.atNewest(() -> work.accept(new StatementChecks(this)));
    }
  }

  /**
   * As {@link Transaction#commit}.
   *
   * @param validation given the newest catalog while no participant can change it; raises 40001 if
   *     the transaction has placed or sought rows in a way that no longer holds
   * @param committed run after a successful commit, while the branches can still be asked
   */
  public long commit(CommitWait wait, Consumer<CatalogVersion> validation, Runnable committed) {
    if (shipped.commitTimestamp() != 0 && !ended) {
      end();
      return shipped.commitTimestamp();
    }
    checkOpen();
    widenPin();
    try {
      stack.catchUp();
      begun.stream()
          .filter(branch -> branch.status().constrained())
          .forEach(branch -> on(branch.shard()).operations().checkDeferred());
      LongSupplier commit = () -> commitBranches(wait, validation, committed);
      return participation.exists() ? participation.commitBefore(commit) : commit.getAsLong();
    } finally {
      rollback();
    }
  }

  private long commitBranches(
      CommitWait wait, Consumer<CatalogVersion> validation, Runnable committed) {
    try {
      long timestamp = snapshot.timestamp();
      if (begun.stream().anyMatch(branch -> branch.status().writes())) {
        timestamp = commitWrites(wait, validation);
      } else if (isNamed()) {
        home().commit();
      } else if (mode.recorded()) {
        system.countCommit();
      }
      committed.run();
      return timestamp;
    } finally {
      end();
    }
  }

  private long commitWrites(CommitWait wait, Consumer<CatalogVersion> validation) {
    long start = System.nanoTime();
    if (access.commitsSequences() || isNamed()) {
      consultOwn(0);
    }
    List<Branch> participants =
        begun.stream()
            .filter(branch -> consulted.get(branch.shard()) || branch.status().participates())
            .toList();
    CommitSequencer counting = system.sequencer();
    Runnable afterwards =
        byShard.get(0) instanceof LocalBranch home
            ? counting.prepareOwnKeys(home.local().writeSet())
            : null;
    long timestamp;
    try {
      timestamp =
          access.commit(
              new ShardAccess.Commit(
                  participants,
                  crossChecked,
                  mode.isolation() == IsolationLevel.SERIALIZABLE,
                  wait,
                  validation));
    } catch (DatabaseException e) {
      counting.countFailure(e);
      throw e;
    }
    counting.finish(afterwards, start);
    return timestamp;
  }

  /** As {@link Transaction#rollback}. */
  public void rollback() {
    if (!ended) {
      system.countRollback();
    }
    close();
  }

  /** As {@link Transaction#close}. */
  public void close() {
    if (!ended) {
      end();
    }
  }

  private void end() {
    ended = true;
    begun.reversed().forEach(access::end);
    access.finish();
    system.state().snapshots().unpin(pin);
    participation.end();
  }
}
