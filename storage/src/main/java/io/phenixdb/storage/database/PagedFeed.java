package io.phenixdb.storage.database;

import io.phenixdb.storage.database.FeedSources.Feed;
import io.phenixdb.storage.database.FeedSources.Part;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.transaction.journal.LazyBatches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The change feed of a replica, as another node reads it. The rows of a large commit travel a batch
 * at a time, when they are needed. Confined to one thread.
 */
interface PagedFeed {

  /**
   * A portion of the feed.
   *
   * @param parts without their rows where {@code large} has their position
   */
  record Outline(List<Part> parts, Map<Integer, LargePart> large) {}

  /** The size of a part that was left out. */
  record LargePart(long removedRows, int removedBatches, long addedRows, int addedBatches) {}

  /** As {@link Feed#readAllAfter}. */
  @MethodId(2504)
  Outline outlineAfter(List<Long> tableIds, long timestamp);

  /** A batch of a large part of the last outline. */
  @MethodId(2505)
  ChangedRows batch(int part, boolean added, int index);

  /** The next portion of a feed. Its rows can be read until the one after it is asked for. */
  static List<Part> readAllAfter(PagedFeed feed, List<Long> tableIds, long timestamp) {
    Outline outline = feed.outlineAfter(tableIds, timestamp);
    List<Part> parts = new ArrayList<>(outline.parts());
    outline
        .large()
        .forEach((at, size) -> {
          TableChanges changes =
              new TableChanges(
                  parts.get(at).changes().tableId(),
                  LazyBatches.of(
                      size.removedBatches(), size.removedRows(), i -> feed.batch(at, false, i)),
                  LazyBatches.of(
                      size.addedBatches(), size.addedRows(), i -> feed.batch(at, true, i)));
          parts.set(at, new Part(parts.get(at).timestamp(), changes));
        });
    return parts;
  }

  /** Serves the feed of a replica on this node. */
  final class Server implements PagedFeed {
    private final Feed feed;
    private List<Part> portion = List.of();

    Server(Feed feed) {
      this.feed = feed;
    }

    @Override
    public Outline outlineAfter(List<Long> tableIds, long timestamp) {
      portion = feed.readAllAfter(tableIds, timestamp);
      List<Part> parts = new ArrayList<>();
      Map<Integer, LargePart> large = new HashMap<>();
      long room = 2L * FeedSources.PORTION_ROWS;
      for (Part part : portion) {
        TableChanges changes = part.changes();
        if (part.rows() <= room) {
          room -= part.rows();
          parts.add(part);
        } else {
          large.put(parts.size(), sizeOf(changes));
          parts.add(
              new Part(
                  part.timestamp(), new TableChanges(changes.tableId(), List.of(), List.of())));
        }
      }
      return new Outline(parts, large);
    }

    private static LargePart sizeOf(TableChanges changes) {
      return new LargePart(
          LazyBatches.countRows(changes.removed()),
          changes.removed().size(),
          LazyBatches.countRows(changes.added()),
          changes.added().size());
    }

    @Override
    public ChangedRows batch(int part, boolean added, int index) {
      TableChanges changes = portion.get(part).changes();
      return (added ? changes.added() : changes.removed()).get(index);
    }
  }
}
