package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.CommitParts;
import io.phenixdb.storage.tier.encryption.SharedLogCipher;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The commit log of a machine that shares its database with others. An appended record is
 * replicated through the shared log. When {@link Replica} receives it, it is written to the local
 * log, which the rest of the engine reads. Thread-safe.
 *
 * <p>A future completes when a majority has the records on its disks. If the node loses leadership
 * meanwhile, it completes when the shared log shows their outcome.
 */
public final class ReplicatedLog implements CommitLog {
  private final CommitLog own;
  private final SharedLog shared;
  private final EntryCipher sealing;
  private final DistributedCommits distributed = new DistributedCommits(this);
  private final List<RoleListener> listeners = new ArrayList<>();

  /** Guards what follows. */
  private final Object lock = new Object();

  /** Not yet handed to the shared log. */
  private final Deque<Proposal> queue = new ArrayDeque<>();

  /** Handed to the shared log, in this order, and not yet seen in it. */
  private final Deque<Proposal> proposed = new ArrayDeque<>();

  private final GroupCommitDelay delay = new GroupCommitDelay();

  /** Whether the queue has a record that must not wait for more writers. */
  private boolean urgent;

  /** Whether the proposer waits for more writers, and so wakes by itself. */
  private boolean gathering;

  private volatile long term;

  /** Whether it is the Raft leader; it is {@code leading} once all earlier entries are applied. */
  private volatile boolean elected;

  private volatile boolean leading;
  private boolean closed;
  private @Nullable Thread proposer;

  /** Records that belong together. */
  private record Proposal(
      long term, Iterator<LogRecord> records, CompletableFuture<LogPosition> future) {}

  /**
   * A log over two others.
   *
   * @param own the machine's log, which syncs in the background; closed with this one
   * @param shared where the order is decided; closed with this one, before the other
   * @param keys of an encrypted database, else null
   */
  public ReplicatedLog(CommitLog own, SharedLog shared, @Nullable SharedLogCipher keys) {
    this.sealing = new EntryCipher(keys);
    this.own = own;
    this.shared = shared;
  }

  @Override
  public boolean keepsRecords() {
    return true;
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public boolean isReadWith(int revision) {
    return shared.allNodesHave(revision);
  }

  /**
   * Appends outside of commits.
   *
   * @throws DatabaseException 25006 where another machine leads; nothing was appended
   */
  @Override
  public CompletableFuture<LogPosition> append(List<LogRecord> batch) {
    DatabaseException refused = notLeading();
    if (refused != null) {
      throw refused;
    }
    return propose(batch.iterator());
  }

  @Override
  public CompletableFuture<LogPosition> enqueue(List<LogRecord> batch, Durability durability) {
    return propose(batch.iterator());
  }

  @Override
  public CompletableFuture<LogPosition> enqueueLarge(
      Iterator<LogRecord> commit, Durability durability) {
    return propose(commit);
  }

  /** Its part in commits across shards. */
  public DistributedCommits distributed() {
    return distributed;
  }

  /**
   * Appends a record that is not for the machine's own log; 40001 unless it is elected.
   *
   * @param isUrgent false to wait briefly for other records, with which it can share an entry
   */
  CompletableFuture<?> control(LogRecord content, boolean isUrgent) {
    Proposal proposal;
    synchronized (lock) {
      proposal = new Proposal(term, List.of(content).iterator(), new CompletableFuture<>());
      if (elected && !closed) {
        queue.add(proposal);
        if (isUrgent) {
          urgent = true;
        } else if (content.type() == LogRecordType.DECISION) {
          delay.deferDecision(System.nanoTime());
        } else {
          delay.deferCeiling(System.nanoTime());
        }
        if (isUrgent || !gathering) {
          lock.notifyAll();
        }
        return proposal.future();
      }
    }
    fail(List.of(proposal));
    return proposal.future();
  }

  boolean isElected() {
    return elected;
  }

  long leadingTerm() {
    long current = term;
    return leading ? current : 0;
  }

  private void stepDown() {
    elected = false;
    leading = false;
  }

  private CompletableFuture<LogPosition> propose(Iterator<LogRecord> records) {
    CompletableFuture<LogPosition> future = new CompletableFuture<>();
    synchronized (lock) {
      if (leading && !closed) {
        queue.add(new Proposal(term, records, future));
        delay.arrived();
        if (!gathering || delay.isComplete()) {
          lock.notifyAll();
        }
        return future;
      }
    }
    DatabaseException refused = notLeading();
    future.completeExceptionally(refused == null ? unknown() : refused);
    return future;
  }

  @Override
  public boolean makesProgress() {
    return leading && !distributed.isStalled();
  }

  @Override
  public boolean isLeading() {
    return leading;
  }

  @Override
  public @Nullable DatabaseException notLeading() {
    if (leading) {
      return null;
    }
    if (shared.recovery() instanceof NodeRecovery recovery
        && recovery.health().standstill() instanceof DatabaseException why) {
      return new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "this node only reads, connect to another one; it cannot follow the cluster: "
              + why.getMessage());
    }
    if (!shared.isMember()) {
      return new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "this node is no part of the cluster, so it only reads; connect to another one");
    }
    String leader = shared.leader();
    return new DatabaseException(
        SqlState.READ_ONLY_TRANSACTION,
        leader.isEmpty()
            ? "the cluster has no leader at the moment; try again, or see whether most of its nodes"
                + " run and reach each other"
            : "this node only reads, changes go to the leader: " + leader);
  }

  // ---- Proposing: one thread, while this machine leads ----

  private void proposeAll() {
    EntryPipeline pipeline = new EntryPipeline(entry -> shared.append(sealing.seal(entry)));
    EntryWriter out = new EntryWriter(shared.maxEntryBytes() - sealing.extraBytes(), pipeline);
    while (awaitGroup() instanceof Proposal first) {
      try {
        out.begin(first.term());
        Proposal next = first;
        while (next != null) {
          write(next, out);
          if (out.isFilling()) {
            out.flush();
          }
          next = take(first.term());
        }
        synchronized (lock) {
          delay.sent(System.nanoTime());
          urgent = !queue.isEmpty(); // The delay has counted these as sent.
        }
        out.flush();
        pipeline.drain();
      } catch (CompletionException e) {
        // Open whether it will be in the log: that is decided before anybody leads again.
        endTerm(first.term());
      }
    }
  }

  /** Waits until an entry is due, and takes its first proposal; null after the closing. */
  private @Nullable Proposal awaitGroup() {
    synchronized (lock) {
      try {
        while (!closed) {
          long nanos = urgent ? 0 : delay.remainingNanos(System.nanoTime());
          boolean waits = !queue.isEmpty() && nanos > 0;
          gathering = waits && delay.hasWriters();
          if (waits) {
            TimeUnit.NANOSECONDS.timedWait(lock, nanos);
          } else if (queue.peek() instanceof Proposal head) {
            urgent = false;
            return take(head.term());
          } else {
            lock.wait();
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return null;
    }
  }

  private void write(Proposal proposal, EntryWriter out) {
    while (true) {
      LogRecord content;
      boolean last;
      try {
        content = proposal.records().next();
        last = !proposal.records().hasNext();
      } catch (RuntimeException | OutOfMemoryError e) {
        // Those before it may be in the log.
        proposal.future().completeExceptionally(notWritten(e));
        content = new LogRecord(LogRecordType.ABORT, 0, 0, 0, new byte[0]);
        last = true;
      }
      // Only keys go by the schema, and plain entries stay as every release reads them.
      out.write(sealing.isOn() ? content : content.of(""), last);
      if (last) {
        return;
      }
    }
  }

  private static DatabaseException notWritten(Throwable cause) {
    return cause instanceof DatabaseException known
        ? known
        : new DatabaseException(
            cause instanceof OutOfMemoryError ? SqlState.OUT_OF_MEMORY : SqlState.INTERNAL_ERROR,
            "nothing was committed, the records of the transaction could not be made: " + cause,
            cause);
  }

  /** Takes the head of the queue if it was proposed in a term. */
  private @Nullable Proposal take(long inTerm) {
    synchronized (lock) {
      Proposal next =
          !closed && queue.peek() instanceof Proposal head && head.term() == inTerm
              ? queue.remove()
              : null;
      if (next != null) {
        proposed.add(next);
      }
      return next;
    }
  }

  void endTerm(long ended) {
    synchronized (lock) {
      if (term == ended) {
        stepDown();
      }
    }
  }

  // ---- What Replica tells ----

  /** An entry of the shared log as it was written. */
  ByteBuffer open(ByteBuffer entry) {
    return sealing.open(entry);
  }

  /** An entry without records. It claims a term that no leader has, so readers ignore it. */
  ByteBuffer emptyEntry(long claimedTerm, int paddingBytes) {
    return sealing.seal(
        ByteBuffer.allocate(EntryWriter.HEADER_BYTES + paddingBytes)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(0, EntryWriter.FORMAT_VERSION)
            .putLong(1, claimedTerm));
  }

  /** This machine may append from now on. */
  void lead(long newTerm) {
    if (elected && term == newTerm) {
      tell(Role.LEADER, newTerm);
    }
    synchronized (lock) {
      leading |= elected && term == newTerm;
    }
  }

  /** This machine may decide the intents of earlier leaders from now on. */
  void elect(long newTerm) {
    synchronized (lock) {
      term = newTerm;
      elected = true;
      if (proposer == null) {
        proposer = Thread.ofPlatform().daemon().name("phenix-propose").start(this::proposeAll);
      }
    }
    distributed.elected();
  }

  /** This machine may not append any more; what the shared log has not seen fails now. */
  void follow() {
    List<Proposal> unseen;
    long ended;
    synchronized (lock) {
      stepDown();
      ended = term;
      unseen = List.copyOf(queue);
      queue.clear();
    }
    fail(unseen);
    tell(Role.FOLLOWER, ended);
  }

  /** Nothing that was proposed in an earlier term will come any more. */
  void begin(long newTerm) {
    List<Proposal> lost = new ArrayList<>();
    synchronized (lock) {
      if (newTerm > term) {
        stepDown();
        lost.addAll(proposed);
        lost.addAll(queue);
        proposed.clear();
        queue.clear();
      }
    }
    fail(lost);
  }

  private static void fail(List<Proposal> proposals) {
    for (Proposal proposal : proposals) {
      proposal
          .future()
          .completeExceptionally(
              new DatabaseException(
                  SqlState.SERIALIZATION_FAILURE,
                  "nothing was committed, the cluster has another leader; run the transaction"
                      + " again"));
    }
  }

  /** The oldest proposal of this machine if it was made in a term, else null. */
  @Nullable CompletableFuture<LogPosition> takeProposed(long inTerm) {
    synchronized (lock) {
      Proposal oldest = proposed.peek();
      if (oldest == null || oldest.term() != inTerm) {
        return null;
      }
      proposed.remove();
      delay.returned(System.nanoTime());
      return oldest.future();
    }
  }

  /** Writes what came through the shared log into the machine's own. */
  LogPosition write(List<LogRecord> heading, CommitParts parts) {
    try {
      return writeOnce(heading, parts);
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof DatabaseException cause)) {
        throw e;
      }
      // Not in its words: they tell a committer that nothing was committed.
      String why = cause.state() == SqlState.DISK_FULL ? "the disk is full" : cause.getMessage();
      throw new DatabaseException(cause.state(), "cannot write the commit log: " + why, cause);
    }
  }

  private LogPosition writeOnce(List<LogRecord> heading, CommitParts parts) {
    Iterator<LogRecord> all = Stream.concat(heading.stream(), stream(parts.records())).iterator();
    CompletableFuture<LogPosition> written;
    if (parts.isStored()) {
      written = own.enqueueLarge(all, Durability.OFF);
    } else {
      List<LogRecord> batch = new ArrayList<>();
      all.forEachRemaining(batch::add);
      written = own.enqueue(batch, Durability.OFF);
    }
    own.await(written, Durability.OFF);
    return written.join();
  }

  private static Stream<LogRecord> stream(Iterator<LogRecord> records) {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(records, 0), false);
  }

  private void tell(Role role, long ofTerm) {
    List<RoleListener> told;
    synchronized (lock) {
      told = List.copyOf(listeners);
    }
    told.forEach(listener -> listener.changed(role, ofTerm));
  }

  // ---- The machine's own log ----

  @Override
  public void readAfter(LogPosition position, LogConsumer consumer) {
    own.readAfter(position, consumer);
  }

  @Override
  public void truncateBefore(LogPosition position) {
    own.truncateBefore(position);
  }

  @Override
  public void endFile() {
    own.endFile();
  }

  @Override
  public LogPosition durable() {
    return own.durable();
  }

  @Override
  public LogPosition last() {
    return own.last();
  }

  @Override
  public void sync() {
    own.sync();
  }

  @Override
  public Role role() {
    return leading ? Role.LEADER : Role.FOLLOWER;
  }

  @Override
  public void onRoleChange(RoleListener listener) {
    synchronized (lock) {
      listeners.add(listener);
    }
  }

  @Override
  public Counters counters() {
    return own.counters();
  }

  /** Commits that are under way here fail. */
  @Override
  public void stopSharing() {
    List<Proposal> lost = new ArrayList<>();
    synchronized (lock) {
      closed = true;
      stepDown();
      lost.addAll(queue);
      queue.clear();
      lock.notifyAll();
    }
    fail(lost);
    shared.close();
    distributed.queue().close();
    synchronized (lock) {
      lost = List.copyOf(proposed);
      proposed.clear();
    }
    for (Proposal open : lost) {
      open.future().completeExceptionally(unknown());
    }
  }

  /** The error for a commit whose outcome is unknown. */
  public static DatabaseException unknown() {
    return new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "it is not known yet whether the transaction was committed: the node lost the others while"
            + " it ran; look for its rows before you run it again");
  }

  @Override
  public void close() {
    stopSharing();
    own.close();
  }
}
