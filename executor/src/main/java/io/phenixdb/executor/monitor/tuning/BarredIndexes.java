package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.advisor.IndexCandidate;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The indexes that the tuner must not build for a while: those that have failed their trial, and
 * those of its own that a user has dropped. Not thread-safe.
 */
final class BarredIndexes {
  private static final Duration AFTER_REJECTION = Duration.ofDays(1);
  private static final Duration AFTER_UNDO = Duration.ofDays(30);

  private final Clock clock;
  private final List<Bar> bars = new ArrayList<>();

  /** The tuner's indexes when it last looked, with the columns that their tables had. */
  private final Map<ExistingIndex, List<ColumnDefinition>> watched = new HashMap<>();

  /**
   * One barred index. The components are members of docs/formats/tuning.md.
   *
   * @param index its definition or its name
   */
  record Bar(long tableId, String index, long untilMillis) {}

  BarredIndexes(Clock clock) {
    this.clock = clock;
  }

  boolean allow(IndexCandidate index, String name) {
    return all().stream()
        .filter(bar -> bar.tableId() == index.table().id())
        .noneMatch(bar -> bar.index().equals(index.definition()) || bar.index().equals(name));
  }

  void reject(IndexCandidate index) {
    bar(index.table().id(), index.definition(), AFTER_REJECTION);
  }

  private void bar(long tableId, String index, Duration time) {
    bars.add(new Bar(tableId, index, clock.millis() + time.toMillis()));
  }

  /**
   * Bars and returns the indexes that a user has dropped since the last call. One that went with a
   * change of its table's columns does not count.
   *
   * @param own the indexes that the tuner has now
   */
  List<ExistingIndex> barDropped(Catalog catalog, List<ExistingIndex> own) {
    List<ExistingIndex> dropped = new ArrayList<>();
    own.forEach(watched::remove);
    watched.forEach((index, columns) -> {
      if (catalog.table(index.tableId()) instanceof TableDefinition table
          && visibleColumns(table).equals(columns)
          && !catalog.hasIndex(table, index.name().name())
          && index.createSql(catalog) == null) {
        dropped.add(index);
        bar(table.id(), index.name().name(), AFTER_UNDO);
      }
    });
    watched.clear();
    for (ExistingIndex index : own) {
      if (catalog.table(index.tableId()) instanceof TableDefinition table) {
        watched.put(index, visibleColumns(table));
      }
    }
    return dropped;
  }

  private static List<ColumnDefinition> visibleColumns(TableDefinition table) {
    return table.columns().stream().filter(column -> !column.isHidden()).toList();
  }

  /** Says that the tuner itself has dropped an index. */
  void forget(ExistingIndex index) {
    watched.remove(index);
  }

  /** Another node's tuner may drop indexes from now on. */
  void stopWatching() {
    watched.clear();
  }

  /** The bars that are in force. */
  List<Bar> all() {
    bars.removeIf(bar -> bar.untilMillis() <= clock.millis());
    return List.copyOf(bars);
  }

  void restore(List<Bar> saved) {
    bars.addAll(saved);
  }
}
