package io.phenixdb.torture.isolation;

import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.isolation.HistoryChecker.Level;
import io.phenixdb.torture.isolation.ObservedTransaction.Append;
import io.phenixdb.torture.isolation.ObservedTransaction.Operation;
import io.phenixdb.torture.isolation.ObservedTransaction.Outcome;
import io.phenixdb.torture.isolation.ObservedTransaction.Read;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The history of sessions on a cluster under faults. A session that loses its connection
 * reconnects, and the outcome of an unacknowledged transaction is unknown.
 *
 * <p>Sessions pause between transactions, except while a fault occurs.
 */
public final class ListHistory {
  private static final int TRANSACTIONS_A_SESSION = 40;
  private static final long LAST_ID = Long.MAX_VALUE / 100;
  private static final int MOST_PROBLEMS = 5;
  private static final long PAUSE_NANOS = 700_000_000;
  private static final long HURRY_NANOS = 400_000_000;
  private static final long HELD_NANOS = 20_000_000;

  private final String url;
  private final Level level;
  private final long seed;
  private final Map<Long, ObservedTransaction> history = new ConcurrentHashMap<>();
  private final Queue<ObservedTransaction> readsAtNodes = new ConcurrentLinkedQueue<>();

  /** By key, the append that was acknowledged last. */
  private final Map<Integer, Append> acknowledged = new ConcurrentHashMap<>();

  /** By key, the last append that a finished read has seen, at whatever node. */
  private final Map<Integer, Append> seenByReads = new ConcurrentHashMap<>();

  /** What was seen to be wrong at once. */
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();

  private final AtomicInteger nextSession = new AtomicInteger(1);
  private final AtomicLong lastReadId = new AtomicLong(LAST_ID);
  private final AtomicInteger lostConnections = new AtomicInteger();
  private final AtomicInteger linearizableReads = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile long hurriedUntil = System.nanoTime();
  private volatile boolean ended;
  private volatile boolean writersHeld;
  private volatile boolean readersHurried;

  /** The life of one connection. */
  private interface Session {
    void run() throws SQLException;
  }

  /** A history that has not begun, at the URL of the leader. */
  public ListHistory(String url, Level level, long seed) {
    this.url = url;
    this.level = level;
    this.seed = seed;
  }

  /** Makes the lists unless they are there; returns how many they are. */
  public int create() throws SQLException {
    ListSessions.create(url, 0);
    return ListSessions.KEYS;
  }

  /**
   * Has sessions work on the lists until {@link #end}.
   *
   * @param nodes URLs, at each of which one more session reads
   */
  public void begin(int sessions, List<String> nodes) {
    begin(Collections.nCopies(sessions, url), nodes);
  }

  /** The same with a writing session at each of some URLs. */
  public void begin(List<String> writers, List<String> nodes) {
    for (String writer : writers) {
      ListSessions work = new ListSessions(writer, level, seed, this::observe);
      start(() -> work.run(nextSession.getAndIncrement(), TRANSACTIONS_A_SESSION));
    }
    nodes.forEach(node -> start(() -> readAt(node)));
  }

  private void start(Session session) {
    Runnable again =
        () -> {
          while (!ended) {
            try {
              session.run();
            } catch (SQLException e) {
              lostConnections.incrementAndGet();
              LockSupport.parkNanos(HURRY_NANOS);
            } catch (RuntimeException e) {
              problems.add("a session ended with " + e);
              return;
            }
          }
        };
    threads.add(Thread.ofPlatform().daemon().start(again));
  }

  private void observe(ObservedTransaction seen) {
    history.put(seen.id(), seen);
    for (Operation operation : seen.operations()) {
      if (seen.outcome() == Outcome.COMMITTED && operation instanceof Append append) {
        acknowledged.put(append.key(), append);
      }
    }
    if (seen.outcome() != Outcome.UNKNOWN) {
      pause();
    }
    while (writersHeld && !ended) {
      LockSupport.parkNanos(HELD_NANOS);
    }
  }

  private void pause() {
    if (!ended && System.nanoTime() - hurriedUntil > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void readAt(String node) throws SQLException {
    try (ListReader reader = new ListReader(node)) {
      for (boolean linearizable = false; !ended; linearizable = !linearizable) {
        List<Append> before = new ArrayList<>(acknowledged.values());
        before.addAll(seenByReads.values());
        List<Operation> reads = reader.read(linearizable);
        readsAtNodes.add(
            new ObservedTransaction(lastReadId.decrementAndGet(), Outcome.COMMITTED, reads));
        if (linearizable) {
          linearizableReads.incrementAndGet();
          missing(before, reads)
              .forEach(
                  append -> problems.add("a linearizable read at " + node + " lacks " + append));
        }
        for (Operation seen : reads) {
          if (seen instanceof Read(int key, List<Long> values) && !values.isEmpty()) {
            seenByReads.put(key, new Append(key, values.getLast()));
          }
        }
        if (readersHurried) {
          LockSupport.parkNanos(HELD_NANOS);
        } else {
          pause();
        }
      }
    }
  }

  /** Those of some appends that reads have not seen. */
  static List<Append> missing(Collection<Append> appends, List<Operation> reads) {
    return appends.stream()
        .filter(append ->
            reads.stream()
                .noneMatch(seen ->
                    seen instanceof Read(int key, List<Long> values)
                        && key == append.key()
                        && values.contains(append.value())))
        .toList();
  }

  /** Has the sessions work without a pause for a moment; returns in the middle of that. */
  public void hurry() {
    hurriedUntil = System.nanoTime() + HURRY_NANOS;
    threads.forEach(LockSupport::unpark);
    LockSupport.parkNanos(HURRY_NANOS / 2);
  }

  /** Holds the writing sessions after their current transactions, or lets them continue. */
  public void holdWriters(boolean held) {
    writersHeld = held;
  }

  /** Has the reading sessions work almost without a pause, or as usual. */
  public void hurryReaders(boolean hurried) {
    readersHurried = hurried;
  }

  /** Has the sessions end, whenever they do. */
  public void abandon() {
    ended = true;
  }

  /** Returns when all work on the lists has ended. */
  public void end() throws InterruptedException {
    abandon();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /**
   * Counts what came of the transactions, and fails for what the level forbids.
   *
   * @return whether there was no such thing
   */
  public boolean judge(Tally tally) throws SQLException {
    List<ObservedTransaction> complete = new ArrayList<>(history.values());
    complete.addAll(readsAtNodes);
    complete.add(ListSessions.readAll(url, LAST_ID));
    problems.addAll(HistoryChecker.check(complete, level));
    if (acknowledged.isEmpty()) {
      problems.add("no append was ever acknowledged");
    }
    problems.stream()
        .limit(MOST_PROBLEMS)
        .forEach(problem -> tally.fail("ANOMALY", level + ", seed " + seed + ": " + problem));
    tally.count("histories at " + level);
    tally.count("connections lost", lostConnections.get());
    tally.count("reads at nodes", readsAtNodes.size());
    tally.count("reads linearizable", linearizableReads.get());
    for (Outcome outcome : Outcome.values()) {
      tally.count(
          "transactions " + outcome,
          history.values().stream().filter(seen -> seen.outcome() == outcome).count());
    }
    return problems.isEmpty();
  }
}
