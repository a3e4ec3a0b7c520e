package io.phenixdb.cluster;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's replica of one shard as the shard's group wants it, on a thread of its own:
 *
 * <ul>
 *   <li>A replica on disk is opened. One that fails is closed and renewed by its {@link Recovery}.
 *   <li>A member or an invited node without a replica copies one.
 *   <li>A replica is deleted when its leader confirms that it is neither, or when a later
 *       generation of the group exists, or when the group was removed.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class ReplicaKeeper {
  private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaKeeper.class);
  private static final Duration LOOK = Duration.ofMillis(200);
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(15);
  private static final int SOURCE_ATTEMPTS = 3;
  private static final long MIN_PAUSE_NANOS = 250_000_000;
  private static final long MAX_PAUSE_NANOS = 16_000_000_000L;

  private final ShardHost host;
  private final int shard;
  private final Recovery.Past past = new Recovery.Past();
  private final Thread thread;

  /** Guards stopping: an interrupt would close the files of an open engine. */
  private final Object interrupts = new Object();

  private boolean interruptible;
  private volatile boolean closed;
  private volatile @Nullable RaftLog log;
  private volatile @Nullable DatabaseException problem;
  private volatile long invitationId;
  private volatile boolean removed;

  // Guarded by this object.
  private @Nullable Recovery failed;
  private boolean listener;
  private long pauseNanos;
  private long retryNanos = System.nanoTime();

  ReplicaKeeper(ShardHost host, int shard) {
    this.host = host;
    this.shard = shard;
    this.thread = Thread.ofPlatform().daemon().name("phenix-shard-" + shard).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** The log, while the replica is open. */
  @Nullable RaftLog log() {
    return log;
  }

  /** The invitation for which the replica is copied, or 0. */
  long invitationId() {
    return invitationId;
  }

  @Nullable String problem() {
    return problem instanceof DatabaseException why ? why.getMessage() : null;
  }

  /** Stops if it has deleted the replica of a removed group, and was not wanted since. */
  boolean stopIfUnused() {
    synchronized (interrupts) {
      if (removed) {
        stop();
      }
      return closed;
    }
  }

  /** Returns false if it has stopped already. */
  boolean want() {
    synchronized (interrupts) {
      removed = false;
      return !closed;
    }
  }

  private void run() {
    Runnable wake = () -> LockSupport.unpark(thread);
    while (!closed) {
      look();
      long backoffNanos = problem == null ? host.first().changes().backoffNanos(wake) : 0;
      LockSupport.parkNanos(LOOK.toNanos() + backoffNanos);
    }
    closeEngine();
  }

  private synchronized void look() {
    try {
      if (host.engines().isRemoved(shard)) {
        host.engines().endArchive(shard);
        delete();
        removed = true;
      } else if (isObsolete()) {
        delete();
      }
      if (log instanceof RaftLog open) {
        examine(open.recovery());
      } else if (System.nanoTime() - retryNanos >= 0) {
        obtain();
      }
    } catch (IOException e) {
      fail(DiskFailure.of("cannot keep the replica in " + host.folder(shard), e));
    } catch (DatabaseException e) {
      fail(e);
    } catch (RuntimeException | Error e) {
      fail(new DatabaseException(SqlState.INTERNAL_ERROR, e.toString(), e));
    }
  }

  /** Notes a failure. One that repeats soon is retried after ever longer pauses. */
  private void fail(DatabaseException why) {
    if (!closed && !Objects.equals(problem(), why.getMessage())) {
      LOGGER.warn("the replica of shard {} is out of service: {}", shard, why.getMessage());
    }
    problem = why;
    long now = System.nanoTime();
    pauseNanos =
        now - retryNanos > 2 * MAX_PAUSE_NANOS
            ? MIN_PAUSE_NANOS
            : Math.clamp(2 * pauseNanos, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    retryNanos = now + pauseNanos;
  }

  private void examine(Recovery recovery) {
    recovery.examine();
    if (host.engines().broken(shard) instanceof DatabaseException broken) {
      recovery.halt(broken);
    }
    if (recovery.health().standstill() instanceof DatabaseException why) {
      failed = recovery;
      fail(why);
      closeEngine();
    }
  }

  private boolean isObsolete() throws IOException {
    GroupState group = host.directory().group(shard);
    if (group == null || (log == null && !Files.exists(host.folder(shard)))) {
      return false;
    }
    Membership own = stored();
    if (own != null && ShardHost.generation(own) != group.generation()) {
      return ShardHost.generation(own) < group.generation();
    }
    if (!excludes(group)) {
      return false;
    }
    try {
      GroupState confirmed =
          host.directory()
              .ask(
                  group.node(), new ShardRequest.Confirm(shard), CONFIRM_TIMEOUT, this::requireOpen)
              .replica(shard)
              .group();
      return confirmed != null && excludes(confirmed);
    } catch (DatabaseException e) {
      return false; // The next leader will tell.
    }
  }

  private boolean excludes(GroupState group) {
    GroupState.Invitation invitation = group.invitationFor(host.self());
    return group.leads()
        && group.stable()
        && !group.has(host.self())
        && (invitation == null || invitation.id() != invitationId);
  }

  /** The complete replica on disk, if it belongs to this cluster. */
  private @Nullable Membership stored() throws IOException {
    Membership found;
    try {
      found =
          log instanceof RaftLog open
              ? open.membership()
              : Membership.found(host.site(shard, listener));
    } catch (DatabaseException damaged) {
      return null; // A copy takes its place.
    }
    return found != null
            && found.clusterId().equals(host.groupId(shard, ShardHost.generation(found)))
        ? found
        : null;
  }

  private void obtain() throws IOException {
    Joining.clearInterrupted(host.folder(shard));
    FileTrees.delete(NodeService.outgoing(host.folder(shard)));
    Membership own = stored();
    if (own == null) {
      if (host.directory().group(shard) instanceof GroupState group
          && host.engines().isCommitted(shard)) {
        copyIfWanted(group);
      }
    } else if (failed instanceof Recovery recovery && problem instanceof DatabaseException why) {
      open(interruptibly(() -> recovery.renew(why, () -> {})));
    } else {
      open(new RaftLog(own, past));
    }
  }

  private void copyIfWanted(GroupState group) throws IOException {
    if (group.invitationFor(host.self()) instanceof GroupState.Invitation invitation) {
      problem = invitation.id() == invitationId ? problem : null;
      invitationId = invitation.id();
      listener = invitation.listener();
    } else if (group.has(host.self())) {
      listener = group.listeners().contains(host.self());
    } else {
      return;
    }
    open(interruptibly(() -> copy(host.groupId(shard, group.generation()))));
  }

  private RaftLog copy(UUID groupId) throws IOException {
    ReplicaSite site = host.site(shard, listener);
    Path root = host.folder(0);
    PrivateFiles.createFolders(host.folder(shard));
    new LocalDisk().syncFolder(root.resolve(Sharding.FOLDER));
    new LocalDisk().syncFolder(root);

    Membership copied = new DatabaseCopy(site, null).fromAny(sources(site, groupId), () -> {});
    if (copied == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "shard %s could not be copied; see the log of node %s".formatted(shard, host.self()));
    }
    return new RaftLog(copied, past);
  }

  /**
   * The replicas that answer. A failed copy ends a move, so one missed answer must not cause it.
   */
  private List<DatabaseCopy.Source> sources(ReplicaSite site, UUID groupId) {
    for (int attempt = 0; attempt < SOURCE_ATTEMPTS; attempt++) {
      List<DatabaseCopy.Source> sources =
          DatabaseCopy.ask(host.directory().otherHolders(shard), site).stream()
              .filter(source -> source.status().clusterId().equals(groupId.toString()))
              .toList();
      if (!sources.isEmpty()) {
        return sources;
      }
      requireOpen();
      host.directory().survey();
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "no other replica of shard %s responds to node %s".formatted(shard, host.self()));
  }

  private void open(RaftLog next) {
    try {
      requireOpen();
      host.engines().open(shard, next);
    } catch (RuntimeException | Error e) {
      failed = next.recovery();
      next.close();
      throw e;
    }
    failed = null;
    problem = null;
    removed = false;
    log = next;
    host.first().changes().touch();
  }

  /**
   * Replaces the replica of an earlier generation, if there is one, by a founding one. Returns
   * false if the keeper has stopped, as it may when it has just deleted that replica.
   */
  synchronized boolean tryCreate(ShardRequest.Create request) throws IOException {
    if (!want()) {
      return false;
    }
    if (host.engines().isCommitted(shard)
        || (stored() instanceof Membership own
            && ShardHost.generation(own) >= request.generation())) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "shard " + shard + " was created by another statement meanwhile; see sys.shards");
    }
    delete();
    host.engines().create(shard, request.seed());
    host.found(shard, request.generation(), request.voters());
    open(new RaftLog(Objects.requireNonNull(stored()), past));
    return true;
  }

  private void delete() throws IOException {
    closeEngine();
    failed = null;
    problem = null;
    listener = false;
    pauseNanos = 0;
    retryNanos = System.nanoTime();
    // First the manifest: what a crash leaves after that is no replica.
    if (Files.deleteIfExists(host.folder(shard).resolve(ManifestFile.NAME))) {
      new LocalDisk().syncFolder(host.folder(shard));
      LOGGER.info("this node no longer holds its replica of shard {}", shard);
    }
    FileTrees.delete(host.folder(shard));
  }

  private synchronized void closeEngine() {
    log = null;
    host.first().changes().touch();
    try {
      host.engines().close(shard);
    } catch (DatabaseException e) {
      LOGGER.warn("shard {} was not closed cleanly: {}", shard, e.getMessage());
    }
  }

  private interface LongStep {
    RaftLog run() throws IOException;
  }

  private RaftLog interruptibly(LongStep step) throws IOException {
    synchronized (interrupts) {
      requireOpen();
      interruptible = true;
    }
    try {
      return step.run();
    } finally {
      synchronized (interrupts) {
        interruptible = false;
        boolean unused = Thread.interrupted();
      }
    }
  }

  private void requireOpen() {
    if (closed) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
    }
  }

  /** Begins to close the replica. */
  void stop() {
    synchronized (interrupts) {
      closed = true;
      if (interruptible) {
        thread.interrupt();
      }
    }
    LockSupport.unpark(thread);
  }

  /** Waits until the replica is closed. */
  void awaitStop() {
    Scheduler.join(thread);
  }
}
