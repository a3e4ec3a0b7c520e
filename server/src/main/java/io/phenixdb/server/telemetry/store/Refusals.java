package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.BitSet;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of a request that were not stored. A part, such as a line, is known by its number.
 * Confined to one thread.
 */
public final class Refusals {
  private static final int KEPT_REASONS = 10;
  private static final int REASON_CHARACTERS = 500;

  private final BitSet refused = new BitSet();
  private final NavigableMap<Integer, String> reasons = new TreeMap<>();
  private boolean forbidden;

  /** Notes a part. Only its first reason counts. */
  void add(int part, DatabaseException reason) {
    if (refused.get(part)) {
      return;
    }
    refused.set(part);
    forbidden |= reason.state() == SqlState.INSUFFICIENT_PRIVILEGE;
    String text = String.valueOf(reason.getMessage());
    reasons.put(
        part,
        text.length() <= REASON_CHARACTERS ? text : text.substring(0, REASON_CHARACTERS) + "...");
    if (reasons.size() > KEPT_REASONS) {
      reasons.pollLastEntry();
    }
  }

  boolean contains(int part) {
    return refused.get(part);
  }

  /** How many parts were refused. */
  public int count() {
    return refused.cardinality();
  }

  /** Whether a privilege or a row policy has refused a part. */
  public boolean isForbidden() {
    return forbidden;
  }

  /** The reasons for the first refused parts, by their numbers. */
  public SortedMap<Integer, String> firstReasons() {
    return Collections.unmodifiableSortedMap(reasons);
  }
}
