package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.transaction.journal.FeedCommit.Header;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest commits of published tables, which a stream that keeps up takes from memory instead of
 * decoding the files. They are kept only while a stream asks for them. Confined to one thread at a
 * time.
 */
final class RecentCommits {
  /** The most bytes that their entries in the feed may have. */
  static final long MAX_BYTES = 4 << 20;

  private static final long NOT_KEEPING = Long.MAX_VALUE;

  private List<Entry> commits = new ArrayList<>();
  private long bytes;

  /** All commits of published tables after this timestamp are here. */
  private long completeAfter = NOT_KEEPING;

  record Entry(Header header, FeedContent.Decoded commit) {}

  boolean isKeeping() {
    return completeAfter != NOT_KEEPING;
  }

  /** Keeps the next commit, which is null if it is too large. */
  void add(Header header, FeedContent.@Nullable Decoded commit) {
    if (commit == null || bytes + commit.sizeBytes() > MAX_BYTES) {
      stop();
    } else {
      commits.add(new Entry(header, commit));
      bytes += commit.sizeBytes();
    }
  }

  /** Keeps nothing until a stream asks again. */
  void stop() {
    commits.clear();
    bytes = 0;
    completeAfter = NOT_KEEPING;
  }

  /**
   * Gives away its commits in their order, or returns null if it lacks some after a position.
   *
   * @param lastTimestamp that of the feed's last entry
   */
  @Nullable List<Entry> takeAfter(long position, long lastTimestamp) {
    if (!isKeeping()) {
      completeAfter = lastTimestamp;
    }
    if (position < completeAfter) {
      return null;
    }
    List<Entry> taken = commits;
    if (!taken.isEmpty()) {
      completeAfter = Math.max(completeAfter, taken.getLast().header.timestamp());
    }
    commits = new ArrayList<>();
    bytes = 0;
    return taken;
  }
}
