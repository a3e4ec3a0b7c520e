package io.phenixdb.storage.index.vector;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Searches for more and more rows with the same query, target and filters. An index may resume the
 * previous one. Confined to one thread.
 */
public final class SearchSeries {
  private final List<Integer> limits = new ArrayList<>();

  /** Notes a search that later ones would resume. */
  public void add(int limit) {
    limits.add(limit);
  }

  /** The limits of those searches, so that an index which has lost their state can repeat them. */
  public List<Integer> limits() {
    return Collections.unmodifiableList(limits);
  }
}
