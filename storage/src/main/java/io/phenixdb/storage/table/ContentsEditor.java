package io.phenixdb.storage.table;

import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.SegmentPlace.SegmentBlock;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes a new version of a table's contents from an old one. Confined to one thread. */
final class ContentsEditor {
  private final @Nullable RowPage[] oldPages;
  private final List<SegmentPlace> segments;
  private final Map<Integer, SegmentPage.Builder> changed = new TreeMap<>();

  ContentsEditor(TableContents base) {
    this.oldPages = base.pages().clone();
    this.segments = new ArrayList<>(base.segments());
  }

  /** Takes away the delta chunks whose rows have smaller ids. */
  void removeDeltaBelow(long rowId) {
    for (int page = 0; page < oldPages.length; page++) {
      if (oldPages[page] instanceof DeltaPage
          && TableContents.firstRowId(page) + DeltaChunk.ROWS <= rowId) {
        changed.computeIfAbsent(page, ignored -> new SegmentPage.Builder());
      }
    }
  }

  /** Takes away segments. */
  void remove(List<Segment> removed) {
    for (Segment segment : removed) {
      for (int block = 0; block < segment.blockCount(); block++) {
        touch(segment, block);
      }
    }
    segments.removeIf(place -> removed.contains(place.segment()));
    for (Map.Entry<Integer, SegmentPage.Builder> entry : changed.entrySet()) {
      int number = entry.getKey();
      if (number < oldPages.length && oldPages[number] instanceof SegmentPage page) {
        entry.getValue().keep(page, removed);
      }
    }
  }

  /** The pages of a block's rows will be made again. */
  private void touch(Segment segment, int block) {
    if (segment.isDense(block)) {
      int last = TableContents.pageNumber(segment.lastRowId(block));
      for (int page = TableContents.pageNumber(segment.firstRowId(block)); page <= last; page++) {
        page(page);
      }
    } else {
      int last = -1;
      for (long rowId : segment.rowIds(block)) {
        int page = TableContents.pageNumber(rowId);
        if (page != last) {
          page(page);
          last = page;
        }
      }
    }
  }

  private SegmentPage.Builder page(int number) {
    return changed.computeIfAbsent(number, ignored -> new SegmentPage.Builder());
  }

  /** Adds a segment; its rows are on pages that were taken away, or were on none. */
  void add(Segment segment) {
    SegmentPlace place = new SegmentPlace(segment);
    segments.add(place);
    for (int block = 0; block < segment.blockCount(); block++) {
      add(segment, block, place.blocks().get(block));
    }
  }

  private void add(Segment segment, int block, SegmentBlock added) {
    long first = segment.firstRowId(block);
    int rows = segment.blockRows(block);
    if (segment.isDense(block) && rows == DeltaChunk.ROWS && DeltaPage.position(first) == 0) {
      page(TableContents.pageNumber(first)).putAll(added, 0); // Without a look at its row ids.
      return;
    }
    long[] rowIds = segment.rowIds(block);
    int number = TableContents.pageNumber(first);
    SegmentPage.Builder page = page(number);
    for (int row = 0; row < rows; row++) {
      int next = TableContents.pageNumber(rowIds[row]);
      if (next != number) {
        number = next;
        page = page(number);
      }
      page.put(rowIds[row], added, row);
    }
  }

  TableContents build() {
    int length = oldPages.length;
    for (int page : changed.keySet()) {
      length = Math.max(length, page + 1);
    }
    @Nullable RowPage[] pages = Arrays.copyOf(oldPages, length);
    changed.forEach((page, builder) -> pages[page] = builder.build());
    segments.sort(Comparator.comparingLong(SegmentPlace::firstRowId));
    return new TableContents(pages, List.copyOf(segments));
  }
}
