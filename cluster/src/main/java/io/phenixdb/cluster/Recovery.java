package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a failed node, for one {@link RaftLog}. Its log and votes are discarded only after a
 * complete copy of the database has arrived, so simultaneous recoveries lose no data. Thread-safe.
 */
final class Recovery implements NodeRecovery {
  private static final Logger LOGGER = LoggerFactory.getLogger(Recovery.class);

  /** More than new files of both logs take. */
  private static final int ROOM_MEBIBYTES = 32;

  private static final long ROOM_PAUSE_MILLIS = 1_000;

  /** Delays the next recovery after damage for which no node had a copy. */
  private static final long COPY_PAUSE_NANOS = 60_000_000_000L;

  private final ReplicaSite site;
  private final ClusterOptions options;
  private final Past past;
  private final Subject log;
  private final AtomicReference<@Nullable DatabaseException> standstill = new AtomicReference<>();
  private volatile boolean behind;

  /** The log, as far as this needs it. */
  interface Subject {
    /** The nodes, as last known. */
    NodeList knownNodes();

    /** Throws if it has failed without reporting the failure. */
    void examine() throws IOException;
  }

  /** What lasts from one log of a node to the next. */
  static final class Past {
    private final AtomicLong renewals = new AtomicLong();
    private final AtomicLong fetchedFiles = new AtomicLong();

    /** Begun since the database was last open; the last one may still succeed. */
    private final AtomicInteger openings = new AtomicInteger();

    private volatile long mayCopyNanos = System.nanoTime();
  }

  Recovery(ReplicaSite site, Past past, Subject log) {
    this.site = site;
    this.options = site.options();
    this.past = past;
    this.log = log;
  }

  @Override
  public void examine() {
    try {
      log.examine();
    } catch (IOException e) {
      halt(DiskFailure.of("cannot keep the log of the cluster", e));
    }
  }

  @Override
  public Health health() {
    return new Health(
        standstill.get(),
        past.renewals.get(),
        past.fetchedFiles.get(),
        Math.max(0, past.openings.get() - 1));
  }

  @Override
  public void halt(DatabaseException why) {
    standstill.compareAndSet(null, why);
  }

  /** The database is open and the log has started. */
  void opened() {
    past.openings.set(0);
  }

  /** The others have discarded entries that this node lacks. */
  void tooFarBehind(long firstIndex) {
    copyAnew(
        "it was away for longer than the others keep their log, which begins with entry "
            + firstIndex);
  }

  /** Stops this node, which then replaces its database and its log by a copy. */
  void copyAnew(String reason) {
    behind = true;
    halt(
        new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, reason + "; it copies the database again"));
  }

  private List<Node> others() {
    if (site.host() instanceof ShardHost host) {
      return host.directory().otherHolders(site.shard());
    }
    return log.knownNodes().all().stream()
        .filter(node -> !node.id().equals(options.nodeId()))
        .toList();
  }

  @Override
  public boolean fetch(String content, Predicate<InputStream> take) {
    List<Node> unasked = new ArrayList<>(others());
    for (boolean patiently : new boolean[] {false, true}) {
      for (Node node : List.copyOf(unasked)) {
        try (PeerClient client = site.connect(node)) {
          if (client.answers(patiently)) {
            unasked.remove(node);
            InputStream file = client.fetch(content);
            if (file != null && take.test(file)) {
              past.fetchedFiles.incrementAndGet();
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  @Override
  public boolean mayCopy() {
    if (System.nanoTime() - past.mayCopyNanos < 0) {
      return false;
    }
    NodeList nodes = log.knownNodes();
    long following =
        DatabaseCopy.ask(others(), site).stream()
            .filter(other -> other.status().follows() && nodes.nodes().contains(other.node()))
            .count();
    return following >= nodes.majority();
  }

  @Override
  public RaftLog renew(DatabaseException why, Runnable release) {
    try {
      awaitRoom();
      Joining.clearInterrupted(options.directory());
      Membership own = Membership.found(site);
      boolean wantsCopy = behind || why.state() == SqlState.DATA_CORRUPTED;
      Membership next = own != null && wantsCopy ? copy(own, release) : null;
      release.run();
      past.openings.incrementAndGet();
      next = next == null ? RaftProvider.membership(site) : next;
      past.renewals.incrementAndGet();
      return new RaftLog(next, past);
    } catch (IOException e) {
      throw DiskFailure.of("cannot renew the database in " + options.directory(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the node was stopped as it waited", e);
    }
  }

  private @Nullable Membership copy(Membership own, Runnable release) throws IOException {
    List<DatabaseCopy.Source> sources =
        DatabaseCopy.ask(others(), site).stream()
            .filter(source -> source.status().clusterId().equals(own.clusterId().toString()))
            .toList();
    Membership copied = new DatabaseCopy(site, null).fromAny(sources, release);
    if (copied == null) {
      LOGGER.warn("no other node has sent a copy; this node keeps its database");
      past.mayCopyNanos = System.nanoTime() + COPY_PAUSE_NANOS;
    } else {
      behind = false;
    }
    return copied;
  }

  /** By writing: quotas and file systems that compress make the free space a guess. */
  private void awaitRoom() throws IOException, InterruptedException {
    Path file = options.directory().resolve(Membership.FOLDER).resolve("ROOM");
    byte[] noise = new byte[1 << 20];
    new Random().nextBytes(noise);
    for (boolean told = false; ; told = true) {
      try (OutputStream out = Files.newOutputStream(file)) {
        for (int i = 0; i < ROOM_MEBIBYTES; i++) {
          out.write(noise);
        }
        return;
      } catch (IOException e) {
        if (site.shard() > 0) {
          throw e; // Its keeper retries, or deletes a replica that has been replaced meanwhile.
        } else if (!told) {
          LOGGER.warn("this node waits for {} MiB on its disk: {}", ROOM_MEBIBYTES, e.getMessage());
        }
      } finally {
        Files.deleteIfExists(file);
      }
      Thread.sleep(ROOM_PAUSE_MILLIS);
    }
  }
}
