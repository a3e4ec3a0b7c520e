package io.phenixdb.storage.transaction.journal;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.engine.PublicationFeed.Commit;
import io.phenixdb.storage.engine.PublicationFeed.Portion;
import io.phenixdb.storage.engine.PublicationFeed.Table;
import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.transaction.journal.FeedCommit.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the changes of published tables from a {@link ChangeFeed}. Thread-safe. */
public final class PublishedCommits {
  /** A portion ends with the commit that reaches this size. */
  private static final long PORTION_BYTES = 1 << 20;

  /** By their bytes, which cost more to decode than a commit. */
  private final RecentValues<PublishedTable> definitions =
      new RecentValues<>(PublishedTableCodec::decode);

  /**
   * The next commits after a position.
   *
   * @param horizon the feed has all commits up to here
   */
  public Portion after(ChangeFeed feed, long position, long horizon) {
    Reading reading = new Reading(position);
    if (feed.takeRecent(position) instanceof List<RecentCommits.Entry> recent) {
      recent.forEach(entry -> reading.add(entry.header(), entry.commit()));
      return new Portion(reading.commits, Math.max(reading.end, horizon), false);
    }
    feed.scan(
        new FeedRequest(Set.of(), 0, 0, false, reading::isFull), position + 1, true, reading::add);
    return new Portion(
        reading.commits,
        reading.isFull() ? reading.end : Math.max(reading.end, horizon),
        reading.isFull());
  }

  private final class Reading {
    final List<Commit> commits = new ArrayList<>();
    long end;
    private long bytes;

    Reading(long position) {
      this.end = position;
    }

    boolean isFull() {
      return bytes >= PORTION_BYTES;
    }

    void add(Header header, FeedContent.Decoded commit) {
      // The empty entry of a checkpoint can bear the timestamp of a commit that follows it.
      if (commit.tables().isEmpty() || header.timestamp() <= end) {
        return;
      }
      end = header.timestamp();
      bytes += commit.sizeBytes();
      List<Table> tables = new ArrayList<>();
      for (int i = 0; i < commit.published().size(); i++) {
        if (commit.published().get(i).length > 0) {
          EventJournal.TableChanges changes = commit.tables().get(i);
          tables.add(
              new Table(definitions.get(changes.tableId(), commit.published().get(i)), changes));
        }
      }
      if (!tables.isEmpty()) {
        commits.add(new Commit(header.logIndex(), end, requireNonNull(commit.previous()), tables));
      }
    }
  }
}
