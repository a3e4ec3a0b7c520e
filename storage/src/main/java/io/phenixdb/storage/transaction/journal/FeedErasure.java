package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.journal.ErasedChanges.Mark;
import io.phenixdb.storage.transaction.journal.FeedCommit.Header;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Removes deleted rows from a {@link ChangeFeed}. The feed does not tell which insertion a deletion
 * undoes, so a table loses all of its changes up to the last one that removed a row or has a
 * dropped column. Dropped tables lose all. Used once, in two steps:
 *
 * <ol>
 *   <li>{@link #plan} reads the feed beside its writer and its readers.
 *   <li>{@link #apply} has the feed alone. It copies each day that has such changes without them,
 *       stores the {@link ErasedChanges}, closes the feed, and renames the copies. The newest day
 *       is first, because a commit that spans days is copied whole into its last one.
 * </ol>
 *
 * <p>A replaced day has no seal, so the next opening treats it as one that a crash has ended.
 */
public final class FeedErasure {
  private final Scope scope;
  private final Runnable check;
  private final Map<Long, Mark> marks = new HashMap<>();

  /** By table, the days that have its changes, each with the first such commit. */
  private final Map<Long, Map<Long, Long>> firstOfDay = new HashMap<>();

  /** By table, the log indexes of its commits after its mark. */
  private final Map<Long, Roaring64Bitmap> unmarked = new HashMap<>();

  /** The log indexes of the commits that lose changes. */
  private final Roaring64Bitmap rewritten = new Roaring64Bitmap();

  private final Set<Long> unread = new HashSet<>();
  private boolean heldBySlot;

  /** Tells whether all named consumers of a table have read a commit. */
  @FunctionalInterface
  public interface Consumers {
    boolean haveRead(long tableId, long logIndex, long timestamp);
  }

  /**
   * What to erase.
   *
   * @param catalog as of the timestamp
   * @param timestamp later commits stay
   * @param slotPosition a replication slot still needs the commits after it
   */
  public record Scope(
      Set<Long> tableIds,
      Catalog catalog,
      long timestamp,
      Consumers consumers,
      long slotPosition) {}

  /** An erasure that {@code check} can cancel. */
  public FeedErasure(Scope scope, Runnable check) {
    this.scope = scope;
    this.check = check;
  }

  /** Finds the changes to erase, and returns whether there are any. */
  public boolean plan(ChangeFeed feed) {
    ChangeFeed.Pieces pieces = feed.new Pieces();
    Set<Long> days = new HashSet<>();
    feed.queue.readFrom(
        JournalQueue.Place.START,
        (place, in) -> {
          check.run();
          Header header = Header.read(in);
          days.add(place.day());
          if (pieces.add(header, place, in) instanceof FeedContent.Decoded commit) {
            commit.tables().forEach(table -> note(table, header, days, feed));
            days.clear();
          }
          return true;
        });
    return !marks.isEmpty();
  }

  private void note(TableChanges changes, Header commit, Set<Long> days, ChangeFeed feed) {
    long id = changes.tableId();
    TableDefinition table = scope.catalog().table(id);
    if (id == ChangeFeed.GAP_TABLE
        || commit.timestamp() > scope.timestamp()
        || (table != null && !scope.tableIds().contains(id))) {
      return;
    }
    Map<Long, Long> firsts = firstOfDay.computeIfAbsent(id, _ -> new HashMap<>());
    days.forEach(day -> firsts.merge(day, commit.logIndex(), Math::min));
    Roaring64Bitmap commits = unmarked.computeIfAbsent(id, _ -> new Roaring64Bitmap());
    commits.addLong(commit.logIndex());
    // No reader gets these. Their rows may have been deleted while the feed was off.
    boolean isUnreadable = table == null || commit.logIndex() <= feed.unreadableUpTo(id);
    if (table != null && !isUnreadable && !hasDeadValues(changes, table)) {
      return;
    }
    if (commit.timestamp() > scope.slotPosition()) {
      heldBySlot = true;
    } else if (isUnreadable
        || scope.consumers().haveRead(id, commit.logIndex(), commit.timestamp())) {
      marks.merge(id, new Mark(id, commit.logIndex(), commit.timestamp()), Mark::later);
      commits.forEach(rewritten::addLong);
      commits.clear();
    } else {
      unread.add(id);
    }
  }

  private static boolean hasDeadValues(TableChanges changes, TableDefinition table) {
    return LazyBatches.countRows(changes.removed()) > 0
        || changes.added().stream()
            .map(ChangedRows::columnIds)
            .flatMapToInt(Arrays::stream)
            .anyMatch(id -> table.ordinalOf(id) < 0);
  }

  /** The tables that keep deleted rows in the feed, because a consumer has not read them. */
  public Set<Long> unreadTables() {
    return unread;
  }

  /** Whether deleted rows stay in the feed, because a replication slot has not passed them. */
  public boolean isHeldBySlot() {
    return heldBySlot;
  }

  /** Replaces the files. Unless it fails before that, the feed is closed afterwards. */
  public void apply(ChangeFeed feed, Encryption files, Path folder) throws IOException {
    Disk disk = files.disk();
    NavigableSet<Long> days = new TreeSet<>();
    marks.forEach((id, mark) ->
        firstOfDay
            .getOrDefault(id, Map.of())
            .forEach((day, first) -> {
              if (first <= mark.logIndex()) {
                days.add(day);
              }
            }));
    days.removeIf(day -> !disk.exists(folder.resolve(QueueDays.fileName(day))));
    try {
      ChangeFeed.Pieces pieces = feed.new Pieces();
      for (long day : days) {
        copy(feed, day, pieces, files, copies(folder).resolve(Long.toString(day)));
      }
      Mark last = marks.values().stream().reduce(Mark.NONE, Mark::later);
      ErasedChanges.read(disk, folder)
          .with(marks.values().stream().filter(this::isOfTable).toList())
          .with(List.of(new Mark(ErasedChanges.ANY_TABLE, last.logIndex(), last.timestamp())))
          .write(disk, folder);
      feed.close();
      replace(days, disk, folder);
    } finally {
      deleteCopies(disk, folder);
    }
  }

  private boolean isOfTable(Mark mark) {
    return scope.catalog().table(mark.tableId()) != null;
  }

  /** A commit that is rewritten goes whole to the day of its last part. */
  private void copy(ChangeFeed feed, long day, ChangeFeed.Pieces pieces, Encryption files, Path to)
      throws IOException {
    Clock clock = Clock.fixed(Instant.EPOCH.plus(Duration.ofDays(day)), ZoneOffset.UTC);
    try (JournalQueue copy = JournalQueue.open(files, to, clock, JournalQueue.NOTHING, _ -> true)) {
      FeedWriter writer = new FeedWriter(copy);
      feed.queue.readFrom(
          new JournalQueue.Place(day, 0),
          (place, in) -> {
            if (place.day() != day) {
              return false;
            }
            check.run();
            byte[] entry = in.getBytes(in.remaining());
            ByteReader content = new ByteReader(entry, "an entry of the change feed");
            Header header = Header.read(content);
            if (!rewritten.contains(header.logIndex())) {
              copy.append(entry);
            } else if (pieces.add(header, place, content) instanceof FeedContent.Decoded commit) {
              List<FedTable> kept =
                  commit.tables().stream()
                      .filter(table -> !isErased(table, header))
                      .map(FeedErasure::fed)
                      .toList();
              writer.write(header.logIndex(), header.timestamp(), kept, commit.previous());
            }
            return true;
          });
      copy.force();
    }
  }

  private boolean isErased(TableChanges changes, Header commit) {
    return marks.get(changes.tableId()) instanceof Mark mark
        && commit.logIndex() <= mark.logIndex();
  }

  private static FedTable fed(TableChanges changes) {
    return new FedTable(
        changes.tableId(),
        new FedTable.Batches(changes.removed().size(), changes.removed()),
        new FedTable.Batches(changes.added().size(), changes.added()));
  }

  private static void replace(NavigableSet<Long> days, Disk disk, Path folder) throws IOException {
    QueueChecksums seals = new QueueChecksums(disk, folder);
    seals.forget(seals.metadata());
    for (long day : days.reversed()) {
      String name = QueueDays.fileName(day);
      Path copy = copies(folder).resolve(Long.toString(day)).resolve(name);
      seals.forget(folder.resolve(name));
      disk.syncFolder(folder);
      if (disk.exists(copy)) {
        disk.rename(copy, folder.resolve(name));
      } else {
        disk.delete(folder.resolve(name));
      }
      disk.syncFolder(folder);
    }
  }

  private static Path copies(Path folder) {
    return folder.resolveSibling(folder.getFileName() + ".new");
  }

  /** Deletes the copies that an erasure of the feed in a folder has left. */
  static void deleteCopies(Disk disk, Path folder) throws IOException {
    DurableFiles.delete(disk, copies(folder));
  }
}
