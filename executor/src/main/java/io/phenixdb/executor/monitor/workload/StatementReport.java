package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.advisor.Footprint;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Executions of a query or modification on another node, or before a restart. The components are
 * members of docs/formats/tuning.md: renaming one changes that format.
 */
public record StatementReport(
    String role,
    String schema,
    long queryId,
    String text,
    boolean nested,
    Sums sums,
    Tables tables,
    @Nullable SampleReport sample) {

  /** The part of {@link Counters} that tuning reads. */
  record Sums(long calls, long rows, long nanos, long deviationNanos, long rowsRead) {}

  /** A {@link Footprint}, and the version of the catalog that it was planned with. */
  record Tables(
      List<Long> read,
      List<Long> scanned,
      long written,
      List<Footprint.UsedIndex> indexes,
      boolean callsRoutines,
      long catalogVersion) {

    static Tables of(Footprint footprint, long catalogVersion) {
      return new Tables(
          List.copyOf(footprint.read()),
          List.copyOf(footprint.scanned()),
          footprint.written(),
          List.copyOf(footprint.indexes()),
          footprint.callsRoutines(),
          catalogVersion);
    }

    Footprint footprint() {
      return new Footprint(
          Set.copyOf(read), Set.copyOf(scanned), written, Set.copyOf(indexes), callsRoutines);
    }
  }

  /** Null unless the statement is a query or a modification. */
  public static @Nullable StatementReport of(
      TrackedStatement statement, Counters executions, @Nullable StatementSample sample) {
    return statement.tables() instanceof Tables tables
        ? new StatementReport(
            statement.role(),
            statement.schema(),
            statement.queryId(),
            statement.text(),
            statement.isNested(),
            executions.sums(),
            tables,
            sample == null ? null : SampleReport.of(sample))
        : null;
  }
}
