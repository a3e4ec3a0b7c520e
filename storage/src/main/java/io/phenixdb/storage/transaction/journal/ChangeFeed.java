package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.engine.EventJournal.ChangeConsumer;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.journal.FeedCommit.Header;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The change feed: for each commit the rows that it removed, as they were, and those that it added.
 * Thread-safe.
 *
 * <p>An entry: u64 log index, u64 commit timestamp, u32 part number from 0, u8 1 for the last part,
 * then at most 1 MiB less of the commit's content. The content: {@code varint} number of tables,
 * for each {@code varint} table id and twice (removed, added) {@code varint} number of batches; a
 * batch: {@code varint} rows, {@code varint} columns, for each {@code varint} column id, its type
 * as a string of JSON, the column as in the commit log. Then come the u64 timestamp of the commit
 * before, and the definitions of published tables. A commit that a crash has cut off is written
 * again from its first part.
 */
public final class ChangeFeed extends Journal {
  private static final int BYTES_A_MARK = 256 << 10;

  /** What passing an entry costs beside its content, as bytes. */
  private static final int ENTRY_BYTES = 1 << 10;

  /** No table has this id. An entry with it stands for a commit whose rows are unknown. */
  static final long GAP_TABLE = 0;

  /** Where some commits begin, by log index, as readers have found it: later ones start there. */
  private final NavigableMap<Long, JournalQueue.Place> marks = new ConcurrentSkipListMap<>();

  /** The same by timestamp, for {@link #readAfter}. */
  private final NavigableMap<Long, JournalQueue.Place> timeMarks = new ConcurrentSkipListMap<>();

  /** What {@link #completeAfter} has found, until days are deleted. */
  private @Nullable Long completeAfter;

  private final ErasedChanges erased;
  private final FeedWriter writer;
  private final RecentCommits recent = new RecentCommits();

  private long lastLogIndex;
  private long lastTimestamp;
  private volatile Gap gap;

  /** The last gap that interrupted the feed, in contrast to one at its start. */
  private volatile Gap interruption;

  /** Whether it had entries when it was opened. */
  private final boolean resumed;

  /**
   * Whether commits are not in the order of the log, or there twice: releases that began a file by
   * the calendar did that when the clock had been wrong.
   */
  private final boolean unordered;

  private ChangeFeed(JournalQueue queue, Ends ends, ErasedChanges erased) {
    super(queue);
    this.erased = erased;
    this.writer = new FeedWriter(queue);
    this.lastLogIndex = ends.last;
    this.unordered = ends.unordered;
    this.gap = ends.gap;
    this.interruption = ends.interruption;
    this.lastTimestamp = ends.lastTimestamp;
    this.resumed = ends.last > 0;
  }

  /** The last commit that is missing, or zeros. Readers get only what follows it. */
  private record Gap(long logIndex, long timestamp) {}

  /** What is learned while everything is read at opening. */
  private static final class Ends {
    long last;
    boolean unordered;
    long lastTimestamp;
    Gap gap = new Gap(0, 0);
    Gap interruption = gap;

    boolean see(ByteReader in) {
      Header header = Header.read(in);
      long index = header.logIndex();
      if (header.last()) {
        if (header.part() == 0 && in.getVarLong() == 1 && in.getVarLong() == GAP_TABLE) {
          gap = new Gap(index, header.timestamp());
          interruption = in.remaining() > Long.BYTES ? gap : interruption;
        }
        lastTimestamp = Math.max(lastTimestamp, header.timestamp());
        unordered |= index <= last;
        last = Math.max(last, index);
      }
      return true;
    }
  }

  /**
   * Opens or creates the feed of a folder.
   *
   * @param applied index up to which the log may be gone: the feed must have everything before it,
   *     and can be told again what follows
   */
  public static ChangeFeed open(Encryption files, Path folder, Clock clock, long applied)
      throws IOException {
    FeedErasure.deleteCopies(files.disk(), folder);
    ErasedChanges erased = ErasedChanges.read(files.disk(), folder);
    Ends ends = new Ends();
    JournalQueue queue =
        JournalQueue.open(
            files, folder, clock, (number, in) -> ends.see(in), last -> ends.last >= applied);
    if (ends.unordered) {
      queue.sealAgain();
    }
    return new ChangeFeed(queue, ends, erased);
  }

  /** The last commit that is whole in the feed. */
  public synchronized long lastLogIndex() {
    return lastLogIndex;
  }

  /**
   * Appends a commit; one that is there already is left out.
   *
   * @param previous the timestamp of the shard's commit before it, or 0 for none; null for a gap at
   *     the start
   */
  public synchronized void append(
      long logIndex, long timestamp, List<FedTable> tables, @Nullable Long previous) {
    if (logIndex <= lastLogIndex) {
      return;
    }
    FeedContent.Decoded written = writer.write(logIndex, timestamp, tables, previous);
    if (recent.isKeeping() && (written == null || !written.published().isEmpty())) {
      recent.add(new Header(logIndex, timestamp, 0, true), written);
    }
    lastLogIndex = logIndex;
    lastTimestamp = Math.max(lastTimestamp, timestamp);
  }

  /** Notes a commit whose rows are unknown. Reading from a position before it fails from now on. */
  public synchronized void appendGap(long logIndex, long timestamp) {
    FedTable.Batches none = new FedTable.Batches(0, List.of());
    append(
        logIndex,
        timestamp,
        List.of(new FedTable(GAP_TABLE, none, none)),
        resumed ? lastTimestamp : null);
    gap = new Gap(logIndex, timestamp);
    interruption = resumed ? gap : interruption;
    completeAfter = null;
  }

  /** Notes a gap if the database has been written up to a checkpoint while the feed was off. */
  public synchronized void resumeAt(long logIndex, long timestamp) {
    if (resumed && lastLogIndex < logIndex && lastTimestamp < timestamp) {
      appendGap(logIndex, timestamp);
    }
  }

  /**
   * Gives the commits that a request asks for to the consumer, with their changes of its tables.
   *
   * @param fromTimestamp stands for the request's moment
   */
  public void read(FeedRequest request, long fromTimestamp, ChangeConsumer consumer) {
    if (request.afterIndex() != 0) {
      requireKept(request.afterIndex());
    } else {
      requireUninterrupted(fromTimestamp, interruption.logIndex());
    }
    ErasedChanges.Mark last = erased.latest(request.tableIds());
    if (request.afterIndex() == 0) {
      requireCompleteSince(fromTimestamp, last.timestamp());
    } else if (request.afterIndex() < last.logIndex()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "VACUUM FULL has erased the table's changes up to commit %1$s; read the table again, and resume with AFTER => %1$s"
              .formatted(last.logIndex()));
    }
    readInOrder(
        request,
        fromTimestamp,
        (index, timestamp, changes) -> {
          if (index > last.logIndex()) {
            consumer.commit(index, timestamp, changes);
          }
        });
  }

  /** The timestamp of the last commit whose changes of any of some tables are erased, or 0. */
  public long erasedUpTo(Collection<Long> tableIds) {
    return erased.latest(tableIds).timestamp();
  }

  /** The timestamp of the last commit from which changes of any table are erased, or 0. */
  public long erasedUpTo() {
    return erasedUpTo(List.of(ErasedChanges.ANY_TABLE));
  }

  /** The size of the days that have the commits after a timestamp. */
  public long bytesAfter(long timestamp) {
    return queue.bytesFromLast(first -> Header.read(first).timestamp() <= timestamp);
  }

  /** The log index up to which no reader gets the changes of a table. */
  long unreadableUpTo(long tableId) {
    return Math.max(gap.logIndex(), erased.latest(List.of(tableId)).logIndex());
  }

  /** Raises 55000 if a read would cross a gap. Once retention reaches the gap, none does. */
  private void requireUninterrupted(long fromTimestamp, long resumePosition) {
    Gap last = interruption;
    if (last.logIndex() > 0
        && fromTimestamp <= last.timestamp()
        && firstIndex() < last.logIndex()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the change feed has a gap, because the database was written while it was off; read the tables again, and resume with AFTER => %s"
              .formatted(resumePosition));
    }
  }

  /** Raises 55000 if a read since a moment needs commits up to a timestamp, which are missing. */
  public static void requireCompleteSince(long fromTimestamp, long completeAfter) {
    if (fromTimestamp > 0 && fromTimestamp <= completeAfter) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the change feed is complete only since %s; give a later SINCE, or none for all retained changes"
              .formatted(Instant.ofEpochMilli(CommitTimestamp.millis(completeAfter) + 1)));
    }
  }

  private void readInOrder(FeedRequest request, long fromTimestamp, ChangeConsumer consumer) {
    if (!unordered) {
      readAsWritten(request, fromTimestamp, false, consumer);
      return;
    }
    TreeMap<Long, Map<Long, Runnable>> commits = new TreeMap<>();
    readAsWritten(
        request,
        fromTimestamp,
        false,
        (index, timestamp, changes) ->
            commits
                .computeIfAbsent(index, _ -> new TreeMap<>())
                .put(changes.tableId(), () -> consumer.commit(index, timestamp, changes)));
    commits.values().stream()
        .takeWhile(next -> !request.enough().getAsBoolean())
        .forEach(tables -> tables.values().forEach(Runnable::run));
  }

  /** Gives the commits of some tables after a timestamp to the consumer, until it has enough. */
  public void readAfter(
      Set<Long> tableIds, long timestamp, BooleanSupplier enough, ChangeConsumer consumer) {
    FeedRequest request = new FeedRequest(tableIds, 0, 0, false, enough);
    requireUninterrupted(timestamp + 1, interruption.timestamp());
    if (unordered) {
      readInOrder(request, timestamp + 1, consumer);
    } else {
      readAsWritten(request, timestamp + 1, true, consumer);
    }
  }

  /**
   * The timestamp of the last commit up to a log index; 55000 if the feed does not have that index.
   */
  public long timestampAt(long logIndex) {
    requireKept(logIndex);
    long[] found = {0};
    queue.read((_, in) -> {
      boolean reached = in.getLong() <= logIndex;
      if (reached) {
        found[0] = Math.max(found[0], in.getLong());
      }
      return reached || unordered;
    });
    return found[0];
  }

  /** A timestamp after which the feed has every commit, or null if it is empty. */
  public synchronized @Nullable Long completeAfter() {
    if (completeAfter == null) {
      Pieces pieces = new Pieces();
      queue.readFrom(
          JournalQueue.Place.START,
          (place, in) -> {
            Header header = Header.read(in);
            if (pieces.add(header, place, in) instanceof FeedContent.Decoded commit) {
              completeAfter = Objects.requireNonNullElse(commit.previous(), before(header));
            }
            return completeAfter == null;
          });
    }
    return completeAfter == null ? null : Math.max(completeAfter, gap.timestamp());
  }

  /** For an entry of an earlier release, which does not name the commit before it. */
  private static long before(Header header) {
    return header.logIndex() == 1 ? 0 : header.timestamp() - 1;
  }

  private long firstIndex() {
    long[] first = {Long.MAX_VALUE};
    queue.read((number, in) -> {
      first[0] = in.getLong();
      return false;
    });
    return first[0];
  }

  private void requireKept(long index) {
    if (index > lastLogIndex() || index < gap.logIndex() || (index < firstIndex() && !unordered)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "commit "
              + index
              + " is not in the change feed, so later changes may be missing: it is older than"
              + " journal_keep_days, the start of the feed, a gap in it or a restore, or of another database; position 0 resumes from the oldest retained change");
    }
  }

  private void readAsWritten(
      FeedRequest request, long fromTimestamp, boolean seeksByTime, ChangeConsumer consumer) {
    scan(
        request,
        fromTimestamp,
        seeksByTime,
        (header, commit) -> {
          for (TableChanges table : commit.tables()) {
            if (request.tableIds().contains(table.tableId())) {
              consumer.commit(header.logIndex(), header.timestamp(), table);
            }
          }
        });
  }

  /** See {@link RecentCommits#takeAfter}. */
  synchronized @Nullable List<RecentCommits.Entry> takeRecent(long position) {
    return recent.takeAfter(position, lastTimestamp);
  }

  /** Gives the commits of a request to a consumer, with the changes of all tables. */
  void scan(
      FeedRequest request,
      long fromTimestamp,
      boolean seeksByTime,
      BiConsumer<Header, FeedContent.Decoded> consumer) {
    Pieces pieces = new Pieces();
    NavigableMap<Long, JournalQueue.Place> known = seeksByTime ? timeMarks : marks;
    Map.Entry<Long, JournalQueue.Place> mark =
        unordered ? null : known.floorEntry(seeksByTime ? fromTimestamp - 1 : request.afterIndex());
    long[] unmarkedBytes = {0};

    queue.readFrom(
        mark == null ? JournalQueue.Place.START : mark.getValue(),
        (place, in) -> {
          Header header = Header.read(in);
          long index = header.logIndex();
          long timestamp = header.timestamp();
          if (header.part() == 0 && unmarkedBytes[0] >= BYTES_A_MARK) {
            unmarkedBytes[0] = 0;
            long key = seeksByTime ? timestamp : index;
            if (known.ceilingKey(key) == null) {
              known.put(key, place);
            }
          }
          unmarkedBytes[0] += in.remaining() + ENTRY_BYTES;
          if (timestamp < fromTimestamp
              || index <= Math.max(request.afterIndex(), gap.logIndex())) {
            return true;
          }
          if (pieces.add(header, place, in) instanceof FeedContent.Decoded commit) {
            consumer.accept(header, commit);
          }
          return !request.enough().getAsBoolean();
        });
  }

  /** Puts entries together to commits. */
  final class Pieces {
    private final FeedContent decoder = new FeedContent();
    private @Nullable FeedCommit commit;

    /** Returns the commit that an entry completes, or null. */
    FeedContent.@Nullable Decoded add(Header header, JournalQueue.Place place, ByteReader content) {
      if (header.part() == 0) {
        commit = new FeedCommit(queue, header.logIndex());
      }
      return commit != null && commit.add(header, place, content) ? decoder.read(commit) : null;
    }
  }

  /** Reads every entry; a sentence for what is wrong, or none. */
  public List<String> verify() {
    List<String> problems = new ArrayList<>(queue.verifySealed());
    try {
      queue.read((number, in) -> true);
    } catch (RuntimeException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
    return problems;
  }

  /** Deletes days gone by; see {@code journal_keep_days} and {@code journal_max_bytes}. */
  public synchronized void retain(long nowMillis, long keepMillis, long maxBytes)
      throws IOException {
    completeAfter = null;
    recent.stop(); // Their stream may have ended.
    queue.retain(nowMillis, keepMillis, maxBytes);
  }
}
