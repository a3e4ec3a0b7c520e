package io.phenixdb.storage.table.search;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches the visibility of a graph's vertices. Readers share it while the vertex tables are
 * unchanged. Thread-safe.
 *
 * <p>Readers write into the same pages without locks: all that see the tables in the same state
 * write the same, and what one does not see yet it finds out for itself.
 */
final class VisibleVertices {
  private volatile Known last = new Known(new long[0], new byte[0][]);

  private record Known(long[] versions, byte[] @Nullable [] pages) {}

  /**
   * Pages of a byte a vertex.
   *
   * @param versions of the vertex tables as the reader sees them, or null if that state is private
   *     to it
   * @param count how many pages are needed
   */
  byte[] @Nullable [] pages(long @Nullable [] versions, int count) {
    if (versions == null) {
      return new byte[count][];
    }
    Known known = last;
    boolean same = Arrays.equals(known.versions, versions);
    if (same && known.pages.length >= count) {
      return known.pages;
    }
    byte[][] pages = same ? Arrays.copyOf(known.pages, count) : new byte[count][];
    last = new Known(versions, pages);
    return pages;
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return Arrays.stream(last.pages).mapToLong(page -> page == null ? 0 : page.length).sum();
  }
}
