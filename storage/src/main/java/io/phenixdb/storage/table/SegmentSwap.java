package io.phenixdb.storage.table;

import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.table.segment.Segment;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of delta chunks and segments by new segments. The new pages and most tombstones
 * are made while commits continue. Only {@link #complete} stops commits, for a time that depends on
 * what they have changed meanwhile. Confined to one thread.
 */
final class SegmentSwap {
  private final TableContents before;
  private final TableContents prepared;
  private final List<Segment> added;

  SegmentSwap(
      TableContents before, List<Segment> replaced, long newFrozenBelow, List<Segment> added) {
    this.before = before;
    this.added = added;
    ContentsEditor editor = new ContentsEditor(before);
    editor.removeDeltaBelow(newFrozenBelow);
    editor.remove(replaced);
    added.forEach(editor::add);
    this.prepared = editor.build();
  }

  /**
   * Copies the tombstones so far to the new segments.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  void copyEnds(long oldest) {
    for (Segment segment : added) {
      for (int block = 0; block < segment.blockCount(); block++) {
        long[] rowIds = segment.rowIds(block);
        for (int row = 0; row < segment.blockRows(block); row++) {
          long end = end(before, rowIds[row]);
          if (end != DeltaChunk.NO_END) {
            var unused = segment.ends().mark(block, row, end, oldest);
          }
        }
      }
    }
  }

  /**
   * The contents after the swap. Writer only.
   *
   * @param current the contents now, which may have new delta chunks
   * @param endedSince the rows of the commits that were not applied when {@link #copyEnds} began
   */
  TableContents complete(TableContents current, List<EndedRows> endedSince, long oldest) {
    assert current.segments() == before.segments() : "another swap came in between";
    @Nullable RowPage[] now = current.pages();
    @Nullable RowPage[] pages =
        Arrays.copyOf(prepared.pages(), Math.max(prepared.pages().length, now.length));
    for (int i = 0; i < now.length; i++) {
      if (now[i] != null && (i >= before.pages().length || before.pages()[i] == null)) {
        pages[i] = now[i];
      }
    }
    TableContents after = new TableContents(pages, prepared.segments());
    for (EndedRows rows : endedSince) {
      for (long[] rowIds : rows) {
        for (long rowId : rowIds) {
          if (after.page(rowId) instanceof SegmentPage page) {
            var unused = page.markEnd(rowId, end(current, rowId), oldest);
          }
        }
      }
    }
    return after;
  }

  private static long end(TableContents contents, long rowId) {
    RowPage page = contents.page(rowId);
    return page == null ? 0 : page.end(rowId);
  }
}
