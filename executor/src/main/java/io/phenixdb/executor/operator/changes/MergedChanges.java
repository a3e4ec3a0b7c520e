package io.phenixdb.executor.operator.changes;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.engine.FeedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads the changes of several tables in commit order. Used once.
 *
 * <p>The feed is read table by table while commits continue. The first pass finds the last commit
 * to return. The second adds what the tables that were read earlier lack up to that commit.
 */
final class MergedChanges {
  private final EventJournal journal;
  private final FeedRequest request;
  private final long enoughRows;
  private final NavigableMap<Long, List<Part>> commits = new TreeMap<>();

  private record Part(TableDefinition table, long timestamp, TableChanges changes) {}

  MergedChanges(EventJournal journal, FeedRequest request, long enoughRows) {
    this.journal = journal;
    this.request = request;
    this.enoughRows = enoughRows;
  }

  void read(List<TableDefinition> tables, ChangeRows rows) {
    List<Cursor> cursors = tables.stream().map(Cursor::new).toList();
    cursors.forEach(Cursor::advance);
    if (commits.isEmpty()) {
      return;
    }
    long end = commits.lastKey();
    cursors.forEach(Cursor::advance);
    commits
        .headMap(end, true)
        .forEach((commit, parts) -> {
          if (rows.count() < enoughRows) {
            parts.forEach(part -> rows.add(part.table(), commit, part.timestamp(), part.changes()));
          }
        });
  }

  /** Stops when its table alone has enough rows, because the result then ends there or earlier. */
  private final class Cursor {
    private final TableDefinition table;
    private long position = request.afterIndex();
    private long leastRows;

    Cursor(TableDefinition table) {
      this.table = table;
    }

    void advance() {
      if (leastRows < enoughRows) {
        journal.changes(
            new FeedRequest(
                table.id(),
                request.sinceMillis(),
                request.afterIndex(),
                request.kept(),
                this::hasEnough),
            this::take);
      }
    }

    private boolean hasEnough() {
      return request.enough().getAsBoolean() || leastRows >= enoughRows;
    }

    private void take(long commit, long timestamp, TableChanges changes) {
      if (commit > position) {
        position = commit;
        leastRows += Math.max(count(changes.removed()), count(changes.added()));
        commits
            .computeIfAbsent(commit, _ -> new ArrayList<>())
            .add(new Part(table, timestamp, changes));
      }
    }
  }

  private static long count(List<ChangedRows> batches) {
    return batches.stream().mapToLong(batch -> batch.rows().size()).sum();
  }
}
