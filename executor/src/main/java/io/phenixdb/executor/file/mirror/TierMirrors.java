package io.phenixdb.executor.file.mirror;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mirrors of all tables that have rows in a mirrored tier. Thread-safe. Mirrors in folders and
 * mirrors in object stores are updated separately, each by one thread at a time, so that a slow
 * store blocks no other work.
 */
public final class TierMirrors implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TierMirrors.class);
  private static final String TASK = "mirrors";
  private static final Duration PAUSE = Duration.ofSeconds(30);

  /** The reciprocal of the largest share of the time that a mirror may take. */
  private static final int REST = 10;

  private static final long WAIT_MILLIS = 100;

  private final StorageEngine engine;
  private final Clock clock;
  private final Disk disk = LocalDisk.forExports();

  /** The folder for the state of mirrors; null for databases without user-defined tiers. */
  private final @Nullable Path folder;

  private final Map<Key, Known> known = new ConcurrentHashMap<>();
  private final Map<Place, ReentrantLock> turns =
      Map.of(Place.FOLDER, new ReentrantLock(), Place.STORE, new ReentrantLock());
  private final Scheduler scheduler;

  /** Where mirrors are. */
  private enum Place {
    FOLDER,
    STORE;

    static Place of(String location) {
      return RemoteStores.isRemote(location) ? STORE : FOLDER;
    }
  }

  /** A table in a tier, by their ids. */
  private record Key(long tierId, long tableId) {
    Path in(Path folder) {
      return folder.resolve(Long.toString(tierId)).resolve(Long.toString(tableId));
    }
  }

  /**
   * What the last run found.
   *
   * @param rows their locations, or null when the mirror lags behind
   * @param restMillis when its turn comes again at the earliest, in milliseconds since 1970
   * @param dueMillis when it has something to delete
   */
  private record Known(
      @Nullable List<Object> rows,
      long restMillis,
      long dueMillis,
      @Nullable MirrorStatus status) {}

  /** The mirrors of an engine, whose maintenance has not started. */
  public TierMirrors(StorageEngine engine, Clock clock, boolean readOnly) {
    this.engine = engine;
    this.clock = clock;
    this.scheduler = new Scheduler(this::countFailure);
    Path directory = engine.directory();
    this.folder = directory == null || readOnly ? null : directory.resolve("mirrors");
  }

  /** Whether the database is encrypted, and its mirrors are not. */
  public boolean ofEncrypted() {
    return engine.encryption() != null;
  }

  /** Starts updating them in the background. */
  public void start() {
    if (folder != null) {
      scheduler.schedule(
          TASK,
          PAUSE,
          hurried -> {
            runAll(hurried);
            return PAUSE;
          });
    }
  }

  private void countFailure() {
    engine.upkeep().countFailure();
  }

  /**
   * Updates the mirrors, and records failures in their status. Those in object stores are handed to
   * the background thread, if there is one.
   *
   * @param stillWanted called again and again; ends the work with what it throws
   */
  public void run(Runnable stillWanted) {
    run(Place.FOLDER, true, stillWanted);
    if (scheduler.isRunning()) {
      scheduler.hurry(TASK);
    } else {
      run(Place.STORE, true, stillWanted);
    }
  }

  private void runAll(boolean atOnce) {
    for (Place place : Place.values()) {
      run(place, atOnce, () -> {});
    }
  }

  private void run(Place place, boolean atOnce, Runnable stillWanted) {
    Path all = folder;
    if (all == null) {
      return;
    }
    Runnable check =
        () -> {
          stillWanted.run();
          if (scheduler.isClosed()) {
            throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database is closing");
          }
        };
    ReentrantLock turn = Objects.requireNonNull(turns.get(place));
    takeTurn(turn, check);
    try {
      Catalog catalog = engine.catalog();
      Map<Key, TierDefinition> wanted = wanted(catalog);
      removeOthers(place, all, wanted, check);
      wanted.values().removeIf(tier -> Place.of(tier.location()) != place);
      Map<Long, List<Object>> rows = wanted.isEmpty() ? Map.of() : coldRows();
      wanted.forEach((key, tier) -> {
        TableDefinition table = Objects.requireNonNull(catalog.table(key.tableId()));
        // All nodes of a cluster have the rows, and one folder takes one writer: the leader begins.
        if ((rows.containsKey(key.tableId()) && engine.mayWrite()) || disk.isFolder(key.in(all))) {
          List<Object> now =
              List.of(
                  tier, table.name(), table.columns(), rows.getOrDefault(key.tableId(), List.of()));
          new Turn(key, new StateFolder(disk, key.in(all)), tier, table, check).take(now, atOnce);
        }
      });
    } finally {
      turn.unlock();
    }
  }

  private static void takeTurn(ReentrantLock turn, Runnable check) {
    boolean mine = false;
    while (!mine) {
      check.run();
      try {
        mine = turn.tryLock(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new DatabaseException(SqlState.QUERY_CANCELED, "waiting for mirrors was ended", e);
      }
    }
  }

  private static Map<Key, TierDefinition> wanted(Catalog catalog) {
    Map<Key, TierDefinition> wanted = new LinkedHashMap<>();
    for (TierDefinition tier : catalog.tiers()) {
      if (tier.mirror() != null) {
        for (TableDefinition table : catalog.tables().values()) {
          if (!table.name().schema().startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)) {
            wanted.put(new Key(tier.id(), table.id()), tier);
          }
        }
      }
    }
    return wanted;
  }

  /** By table, what changes whenever rows come to COLD, leave it, or end there. */
  private Map<Long, List<Object>> coldRows() {
    Map<Long, List<Object>> found = new HashMap<>();
    for (SegmentInfo segment : engine.segments()) {
      if (segment.tier() == Tier.COLD) {
        found
            .computeIfAbsent(segment.tableId(), id -> new ArrayList<>())
            .add(List.of(segment.segmentId(), segment.deletedRows()));
      }
    }
    return found;
  }

  /** One mirror's turn to be brought up to date. */
  private final class Turn {
    private final Key key;
    private final StateFolder state;
    private final TierDefinition tier;
    private final TableDefinition table;
    private final Runnable check;

    Turn(Key key, StateFolder state, TierDefinition tier, TableDefinition table, Runnable check) {
      this.key = key;
      this.state = state;
      this.tier = tier;
      this.table = table;
      this.check = check;
    }

    /** Updates the mirror for the current locations of the rows. */
    void take(List<Object> rows, boolean atOnce) {
      Known last = known.get(key);
      long began = clock.millis();
      if (last == null || !rows.equals(last.rows()) || began >= last.dueMillis()) {
        if (last == null || atOnce || began >= last.restMillis()) {
          known.put(key, refreshed(rows, began));
        }
      } else if (last.status() != null) {
        known.put(
            key, new Known(rows, last.restMillis(), last.dueMillis(), last.status().asOf(began)));
      }
    }

    /** Prevents a forgotten mirror from writing plaintext. */
    private void requireAgreement() {
      if (ofEncrypted() && !tier.plainMirror()) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "the database has been encrypted since, and a mirror is plain text; say ALTER TIER "
                + tier.name()
                + " SET (mirror = '...') again to resume it, or RESET (mirror) to delete it");
      }
    }

    private Known refreshed(List<Object> rows, long began) {
      try {
        requireAgreement();
        return refreshedNow(rows, began);
      } catch (RuntimeException e) {
        check.run();
        String problem = e instanceof DatabaseException ? e.getMessage() : e.toString();
        countFailure();
        LOGGER.warn("the mirror of table {} lags behind: {}", table.name(), problem);
        MirrorState left = state.read();
        MirrorStatus status =
            left == null ? MirrorStatus.none(tier, table) : MirrorStatus.of(tier, left);
        return new Known(null, 0, 0, status.withProblem(String.valueOf(problem)));
      }
    }

    private Known refreshedNow(List<Object> rows, long began) {
      try (RemoteStore store = open(tier.location())) {
        MirrorState now =
            new TableMirror(engine, clock, state, store, check)
                .refresh(table, tier, MirrorPlace.folderOf(table));
        long rest = clock.millis() + REST * (clock.millis() - began);
        return now == null
            ? new Known(rows, rest, Long.MAX_VALUE, null)
            : new Known(
                rows, rest, now.nextDeletionMillis(), MirrorStatus.of(tier, now).asOf(began));
      }
    }
  }

  private RemoteStore open(String location) {
    return RemoteStores.isRemote(location)
        ? RemoteStores.open(location, engine.settings().current().remote())
        : new FolderStore(disk, Path.of(location));
  }

  /** Deletes mirrors of tables and tiers that are gone. */
  private void removeOthers(
      Place place, Path all, Map<Key, TierDefinition> wanted, Runnable check) {
    for (Path tier : numbered(all)) {
      for (Path table : numbered(tier)) {
        Key key = new Key(number(tier), number(table));
        if (!wanted.containsKey(key)) {
          if (remove(place, new StateFolder(disk, table), check)) {
            known.remove(key);
          }
        }
      }
    }
  }

  /** Deletes a mirror, now or later; false for one in another place. */
  private boolean remove(Place place, StateFolder left, Runnable check) {
    MirrorState state = left.read();
    if (state == null) {
      left.clean(null);
      return true;
    } else if (Place.of(state.place().location()) != place) {
      return false;
    }
    try (RemoteStore store = open(state.place().location())) {
      new TableMirror(engine, clock, left, store, check).remove();
    } catch (DatabaseException e) {
      check.run();
      countFailure();
      LOGGER.warn("{} is deleted later: {}", state.place().address(), e.getMessage());
    }
    return true;
  }

  private static long number(Path entry) {
    return Long.parseLong(entry.getFileName().toString());
  }

  private List<Path> numbered(Path parent) {
    try {
      return disk.isFolder(parent)
          ? disk.entries(parent).stream()
              .filter(entry -> entry.getFileName().toString().matches("[0-9]{1,18}"))
              .toList()
          : List.of();
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + parent, e);
    }
  }

  /** The status of each mirror that a catalog defines. */
  public List<MirrorStatus> statuses(Catalog catalog) {
    Path all = folder;
    List<MirrorStatus> statuses = new ArrayList<>();
    if (all != null) {
      wanted(catalog)
          .forEach((key, tier) -> {
            Known last = known.get(key);
            MirrorState stored = last == null ? new StateFolder(disk, key.in(all)).read() : null;
            MirrorStatus status = stored == null ? null : MirrorStatus.of(tier, stored);
            if (last != null) {
              status = last.status();
            }
            if (status != null) {
              statuses.add(status);
            }
          });
    }
    return statuses;
  }

  /** How many mirrors cannot follow now. */
  public long failing() {
    return known.values().stream()
        .filter(last -> last.status() != null && last.status().problem() != null)
        .count();
  }

  /** Age of the oldest moment that a mirror shows, in seconds; 0 without any. */
  public double lagSeconds() {
    long now = clock.millis();
    long oldest =
        known.values().stream()
            .map(Known::status)
            .filter(status -> status != null && status.asOfMillis() > 0)
            .mapToLong(status -> Objects.requireNonNull(status).asOfMillis())
            .min()
            .orElse(now);
    return (now - oldest) / 1_000.0;
  }

  /** Ends the thread. Unfinished work resumes at the next opening. */
  @Override
  public void close() {
    scheduler.close();
  }
}
