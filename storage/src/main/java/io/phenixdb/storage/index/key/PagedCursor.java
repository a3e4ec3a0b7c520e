package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * Reads another node's index cursor in growing pages, with the keys that a {@link MergedCursor}
 * needs.
 */
public final class PagedCursor extends IndexCursor {
  private static final int FIRST_PAGE_ROWS = 16;
  private static final int MAX_PAGE_ROWS = 2_048;

  private final Pages pages;
  private final EncodedKey key = new EncodedKey();
  private Iterator<Entry> entries = Collections.emptyIterator();
  private int pageRows = FIRST_PAGE_ROWS;
  private int rangesBegun;
  private boolean last;

  /** A row, the first eight bytes and the rest of its key, and the number of its range. */
  public record Entry(long rowId, long head, byte[] rest, int rangesBegun) {}

  /** The source of the entries. */
  @FunctionalInterface
  public interface Pages {
    /** The next entries; fewer than {@code most} only at the end. */
    @MethodId(-1227326107)
    List<Entry> next(int most);
  }

  /** A cursor that has read nothing yet. */
  public PagedCursor(Pages pages) {
    this.pages = pages;
  }

  /** The pages of a cursor. */
  public static Pages pagesOf(IndexCursor cursor) {
    return most -> {
      List<Entry> page = new ArrayList<>();
      long[] rowId = new long[1];
      while (page.size() < most && cursor.next(rowId, 1) == 1) {
        EncodedKey key = cursor.key();
        page.add(
            new Entry(
                rowId[0],
                key.head,
                Arrays.copyOfRange(key.rest, key.from, key.to),
                cursor.rangesBegun()));
      }
      return page;
    };
  }

  @Override
  public int next(long[] rowIds, int most) {
    int count = 0;
    while (count < most && hasNext()) {
      Entry entry = entries.next();
      key.set(entry.head(), entry.rest(), 0, entry.rest().length);
      rangesBegun = entry.rangesBegun();
      rowIds[count++] = entry.rowId();
    }
    return count;
  }

  private boolean hasNext() {
    if (!entries.hasNext() && !last) {
      List<Entry> page = pages.next(pageRows);
      entries = page.iterator();
      last = page.size() < pageRows;
      pageRows = Math.min(4 * pageRows, MAX_PAGE_ROWS);
    }
    return entries.hasNext();
  }

  @Override
  EncodedKey key() {
    return key;
  }

  @Override
  int rangesBegun() {
    return rangesBegun;
  }
}
