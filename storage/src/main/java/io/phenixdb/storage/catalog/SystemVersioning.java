package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a system-versioned table: the two columns of its period, and the location of
 * its history.
 *
 * @param historyTableId id of the {@link HistoryTable}
 * @param startColumnId id of the column that holds when a version was committed
 * @param endColumnId id of the column that holds when it was replaced or deleted
 * @param ages the tiers that old versions go to by the time since they ended, and when they are
 *     deleted; empty when they stay where the engine puts them, for ever
 * @param completeSince the time from which on no version is missing, in microseconds since 1970;
 *     {@link #ALWAYS} or {@link #NOT_RECORDED}
 */
public record SystemVersioning(
    long historyTableId,
    int startColumnId,
    int endColumnId,
    List<TieringDefinition.Step> ages,
    @NotSent long completeSince) {
  /** The start of a history that has all versions of its table. */
  public static final long ALWAYS = Long.MIN_VALUE;

  /**
   * The start of a history of release 0.5.0 or earlier. Its retention rule, if it has one, may have
   * deleted all versions of that age.
   */
  public static final long NOT_RECORDED = 0;

  /**
   * The end of versions that are current, and both times of those that are not committed yet:
   * 9999-12-30 00:00:00 UTC in microseconds since 1970, a day before the years have five digits
   * anywhere in the world.
   */
  public static final long FOREVER = 253_402_128_000_000_000L;

  /** The name of the hidden column for the start where the table declares none. */
  public static final String START = "$row_start";

  /** The name of the hidden column for the end where the table declares none. */
  public static final String END = "$row_end";

  public SystemVersioning {
    ages = List.copyOf(ages);
  }

  /** This definition with a history that is complete from another time on. */
  public SystemVersioning since(long micros) {
    return new SystemVersioning(
        historyTableId,
        startColumnId,
        endColumnId,
        ages,
        micros == NOT_RECORDED ? micros - 1 : micros);
  }

  /** The time from which on the history is complete, or {@link #ALWAYS} if it records none. */
  public long recordedStart() {
    return completeSince == NOT_RECORDED ? ALWAYS : completeSince;
  }

  /** The rule that may have deleted versions without a record of it, or null. */
  public TieringDefinition.@Nullable Step unrecordedRetention() {
    return completeSince == NOT_RECORDED ? TieringDefinition.retention(ages) : null;
  }

  /** The value that one of the two columns begins with, as canonical SQL. */
  public static String initialSql(DataType type) {
    return type.equals(DataType.TIMESTAMP_TZ)
        ? "CAST('9999-12-30 00:00:00+00' AS TIMESTAMP WITH TIME ZONE)"
        : "TIMESTAMP '9999-12-30 00:00:00'";
  }

  /** Whether a column is one of the two. */
  public boolean isOf(ColumnDefinition column) {
    return column.id() == startColumnId || column.id() == endColumnId;
  }

  /** ROW START or ROW END for the two columns of a table, null for others. */
  public static @Nullable String words(TableDefinition table, ColumnDefinition column) {
    SystemVersioning versioning = table.versioning();
    if (versioning == null || !versioning.isOf(column)) {
      return null;
    }
    return column.id() == versioning.startColumnId() ? "ROW START" : "ROW END";
  }
}
