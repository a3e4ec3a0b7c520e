package io.phenixdb.storage.database;

import io.phenixdb.storage.database.HeatFile.Resident;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gradually reloads the blocks that were cached when the database was closed, until the cache is
 * full or the memory is needed elsewhere. Confined to one thread.
 */
final class WarmStart {
  private static final Logger LOGGER = LoggerFactory.getLogger(WarmStart.class);

  /** Columns of blocks between two looks whether the database is being closed. */
  private static final int STEP = 64;

  private final Queue<Resident> segments;
  private int next;

  /** A start with what was in memory of some segments; those whose rows are read most go first. */
  WarmStart(List<Resident> segments) {
    this.segments =
        segments.stream()
            .sorted(Comparator.comparingDouble(WarmStart::readsOfRow).reversed())
            .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private static double readsOfRow(Resident resident) {
    Segment segment = resident.segment();
    return (double) segment.reads().lookups() / Math.max(1, segment.rows());
  }

  /** Loads some; false once there is nothing left to load, or no room. */
  boolean step() {
    Resident resident = segments.peek();
    if (resident == null) {
      return false;
    }
    if (resident.segment().isReleased()) {
      next = 0;
      segments.remove();
      return true;
    }
    int end = Math.min(resident.columns().length, next + STEP);
    try {
      resident.segment().fetchAhead(Arrays.copyOfRange(resident.columns(), next, end));
      for (; next < end; next++) {
        if (!resident.segment().prefetch(resident.columns()[next])) {
          segments.clear();
          return false;
        }
      }
    } catch (DatabaseException e) {
      // Whoever reads the block learns what is wrong with it; replaced segments may be gone.
      LOGGER.debug("not loaded: {}", e.getMessage());
      next = resident.columns().length;
    }
    if (next == resident.columns().length) {
      next = 0;
      segments.remove();
    }
    return true;
  }
}
