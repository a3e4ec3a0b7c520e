package io.phenixdb.executor.operator.search;

import io.phenixdb.storage.engine.read.TunedVectorReader;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how the stages of recent vector searches ran, so that later pages run them in the same
 * way. The way depends on caches and statistics, which the first page itself changes, and another
 * way finds other rows. An entry holds no rows and no values, and any way is valid for any search.
 *
 * <p>A new search replaces an old one at random. Each database has one. Thread-safe.
 */
public final class SearchRoutes {
  private static final int SLOT_BITS = 15;

  /** A search that begins again and again gets a new route, which may be cheaper by now. */
  private static final int MAX_FIRST_PAGES = 4;

  /**
   * A search that is repeated within this many others keeps its order. A later one keeps its route
   * only if it has had further pages.
   */
  private static final int RECENT_SEARCHES = 64;

  private final AtomicLong searches = new AtomicLong();

  /** Made for the first search. */
  private volatile @Nullable AtomicReferenceArray<@Nullable Entry> slots;

  /**
   * How one stage ran.
   *
   * @param joined whether it applied the joins above the search
   */
  public record Stage(
      boolean joined, FilteredRanking.Route route, TunedVectorReader.Tuning tuning) {}

  /**
   * The stages that a search has run before.
   *
   * @param keepsEffort false if they give way to a newer effort of the index
   */
  public record Known(List<Stage> stages, boolean keepsEffort) {
    /** Of a new search. */
    public static final Known NONE = new Known(List.of(), false);
  }

  private record Entry(
      long key, List<Stage> stages, int firstPages, boolean paged, long lastSearch) {}

  /** Counts a page of a search, and returns what is known of its stages. */
  public Known find(long key, boolean firstPage) {
    long now = searches.incrementAndGet();
    if (!(slots().get(slot(key)) instanceof Entry entry) || entry.key() != key) {
      return Known.NONE;
    }
    boolean recent = now - entry.lastSearch() <= RECENT_SEARCHES;
    if (firstPage && (entry.firstPages() == MAX_FIRST_PAGES || !(recent || entry.paged()))) {
      slots().set(slot(key), null);
      return Known.NONE;
    }
    slots()
        .set(
            slot(key),
            new Entry(
                key,
                entry.stages(),
                entry.firstPages() + (firstPage ? 1 : 0),
                entry.paged() || !firstPage,
                now));
    return new Known(entry.stages(), !firstPage || recent);
  }

  /** Replaces the stages of a search. */
  public void put(long key, List<Stage> stages) {
    Entry known =
        slots().get(slot(key)) instanceof Entry entry && entry.key() == key
            ? entry
            : new Entry(key, List.of(), 1, false, 0);
    slots()
        .set(
            slot(key),
            new Entry(key, List.copyOf(stages), known.firstPages(), known.paged(), searches.get()));
  }

  private static int slot(long key) {
    return (int) (key >>> (Long.SIZE - SLOT_BITS));
  }

  private AtomicReferenceArray<@Nullable Entry> slots() {
    AtomicReferenceArray<@Nullable Entry> known = slots;
    if (known == null) {
      known = new AtomicReferenceArray<>(1 << SLOT_BITS);
      slots = known;
    }
    return known;
  }
}
