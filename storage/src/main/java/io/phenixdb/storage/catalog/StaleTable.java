package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.LateValues;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The table that records the stale ranges of a {@link ContinuousAggregate}. Like a {@link
 * HistoryTable} it follows from the definition of the view, is found by its id alone, and never
 * listed. Stateless.
 *
 * <p>Writers only ever append to it, so that they do not wait for each other; a refresh deletes the
 * rows that it has seen, and replaces the one of {@link Kind#STATE}.
 */
public final class StaleTable {
  /** Ordinal of the {@link Kind}. */
  public static final int KIND = 0;

  /** Ordinal of the earliest time of a span; NULL, as the latest, for rows without a time. */
  public static final int EARLIEST = 1;

  /** Ordinal of the latest time of a span. */
  public static final int LATEST = 2;

  /** Ordinal of the time before which buckets are final, in the state; NULL while none is. */
  public static final int FINAL_BEFORE = 3;

  /** Ordinal of the first row id of the source that the view has not added, in the state. */
  public static final int NEXT_ROW_ID = 4;

  /** Ordinal of when the last refresh began, in the state. */
  public static final int REFRESHED_AT = 5;

  /** Ordinal of how many rows the last refresh wrote, in the state. */
  public static final int REFRESH_ROWS = 6;

  /** Ordinal of how long the last refresh took, in the state. */
  public static final int REFRESH_MICROS = 7;

  /**
   * Ordinal of the number of late rows: all that were merged in the state, and those of {@link
   * #LATE_VALUES} elsewhere. Only views that merge late rows have this column and the next two.
   */
  public static final int LATE_ROWS = 8;

  /** Ordinal of the time before which stored rows lack parts, in the state; NULL if none does. */
  public static final int MERGES_FROM = 9;

  /** Ordinal of the {@link LateValues} of a batch of late rows. The columns before are numbers. */
  public static final int LATE_VALUES = 10;

  /** What a row says; it is stored as its ordinal. */
  public enum Kind {
    /** How far the view is. There is one such row. */
    STATE,
    /** Rows have been inserted within a span of time. */
    ADDED,
    /** The buckets of a span of time have to be recomputed. */
    CHANGED,
    /** All buckets have. */
    EVERYTHING,
    /** Rows have been inserted into the final buckets of a span of time. */
    LATE
  }

  /**
   * A continuous aggregate as the writers of one of its sources see it.
   *
   * @param additive whether inserted rows are {@link Kind#ADDED}, or else {@link Kind#CHANGED}
   * @param finalAge as {@link AggregateRetention#finalAge}; it needs the source's rows until then
   * @param hasFinalBuckets as {@link AggregateRetention#mayHaveFinalBuckets}
   * @param expiry the rule by which the view's buckets expire, or null
   * @param awaited the stale tables of the other views whose buckets must be final before that
   * @param lateColumnIds of the {@link AggregateInputs#lateColumns}
   */
  public record Follower(
      QualifiedName view,
      TableDefinition stale,
      ContinuousAggregate.Source source,
      boolean additive,
      ContinuousAggregate.@Nullable Age finalAge,
      boolean hasFinalBuckets,
      TieringDefinition.@Nullable Step expiry,
      List<TableDefinition> awaited,
      List<Integer> lateColumnIds) {}

  private StaleTable() {}

  /** The definition for a continuous aggregate; null for other tables. */
  public static @Nullable TableDefinition of(TableDefinition view) {
    ContinuousAggregate continuous = view.continuous();
    if (continuous == null) {
      return null;
    }
    DataType time = view.columns().get(view.ordinalOf(continuous.bucketColumnId())).type();
    List<ColumnDefinition> columns =
        List.of(
            column(KIND, "kind", DataType.INTEGER),
            column(EARLIEST, "earliest", time),
            column(LATEST, "latest", time),
            column(FINAL_BEFORE, "final_before", time),
            column(NEXT_ROW_ID, "next_row_id", DataType.BIGINT),
            column(REFRESHED_AT, "refreshed_at", DataType.TIMESTAMP_TZ),
            column(REFRESH_ROWS, "refresh_rows", DataType.BIGINT),
            column(REFRESH_MICROS, "refresh_micros", DataType.BIGINT),
            column(LATE_ROWS, "late_rows", DataType.BIGINT),
            column(MERGES_FROM, "merges_from", time),
            column(LATE_VALUES, "late_values", DataType.VARBINARY));
    return new TableDefinition(
        continuous.staleTableId(),
        new QualifiedName(view.name().schema(), "$stale_of_" + view.name().name()),
        continuous.merging() == null ? columns.subList(0, LATE_ROWS) : columns,
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  private static ColumnDefinition column(int id, String name, DataType type) {
    return new ColumnDefinition(id, name, type, true, null, IdentityKind.NONE, 0, null);
  }

  /** The continuous aggregates of a catalog, by the ids of the tables that they follow. */
  static Map<Long, List<Follower>> followers(Catalog catalog) {
    Map<Long, List<Follower>> followers = new HashMap<>();
    for (TableDefinition view : catalog.continuousAggregates()) {
      ContinuousAggregate continuous = view.continuous();
      if (continuous != null) {
        TableDefinition stale = Objects.requireNonNull(of(view));
        // Added rows are recognized by their ids, which ascend within one shard only.
        boolean additive =
            continuous.addsNewRows()
                && continuous.sources().stream()
                    .noneMatch(source -> catalog.sharding().isPartitioned(source.tableId()));
        for (ContinuousAggregate.Source source : continuous.sources()) {
          followers
              .computeIfAbsent(source.tableId(), id -> new ArrayList<>())
              .add(
                  new Follower(
                      view.name(),
                      stale,
                      source,
                      additive,
                      AggregateRetention.finalAge(view, catalog),
                      AggregateRetention.mayHaveFinalBuckets(view, catalog),
                      view.retention(),
                      AggregateRetention.awaitedBy(view, catalog).stream()
                          .filter(other -> other.id() != view.id())
                          .map(other -> Objects.requireNonNull(of(other)))
                          .toList(),
                      AggregateInputs.lateColumns(view, catalog).stream()
                          .map(ColumnDefinition::id)
                          .toList()));
        }
      }
    }
    followers.replaceAll((id, list) -> List.copyOf(list));
    return Map.copyOf(followers);
  }

  /** A row of a kind, by ordinal, with NULL in all else. */
  public static @Nullable Long[] row(Kind kind) {
    @Nullable Long[] row = new Long[LATE_VALUES];
    row[KIND] = (long) kind.ordinal();
    return row;
  }

  /** Some {@link #row}s as a batch of a table. */
  public static Batch batch(TableDefinition stale, List<@Nullable Long[]> rows) {
    return batch(stale, rows, null);
  }

  /** Some {@link #row}s as a batch of a table, with late values in the first one unless null. */
  public static Batch batch(
      TableDefinition stale, List<@Nullable Long[]> rows, byte @Nullable [] lateValues) {
    ColumnVector[] columns = new ColumnVector[stale.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnBuilder column = new ColumnBuilder(stale.columns().get(i).type(), rows.size());
      for (int row = 0; row < rows.size(); row++) {
        if (i < LATE_VALUES && rows.get(row)[i] instanceof Long value) {
          column.appendLong(value);
        } else if (i == LATE_VALUES && row == 0 && lateValues != null) {
          column.appendBytes(lateValues, 0, lateValues.length);
        } else {
          column.appendNull();
        }
      }
      columns[i] = column.build();
    }
    return Batch.of(rows.size(), columns);
  }
}
