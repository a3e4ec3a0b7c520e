package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.executor.operator.search.CandidateRows;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Searches with a vector index; rows at a radius are verified with their exact distance.
 *
 * <p>A filter that accepts many rows is asked about those alone that the search comes across: that
 * costs little and no scan of the table. Where it accepts few, all rows that it accepts are found
 * first, and the index is searched within them.
 */
final class IndexMatcher implements VectorMatcher {
  private final PhysicalPlan.VectorSearch plan;
  private final SearchBounds bounds;
  private final CandidateFilter candidates;
  private final ExecutionContext context;
  private final VectorReader index;
  private final TableReader table;

  IndexMatcher(
      PhysicalPlan.VectorSearch plan,
      VectorIndexDefinition definition,
      SearchBounds bounds,
      CandidateFilter candidates,
      ExecutionContext context) {
    this.plan = plan;
    this.bounds = bounds;
    this.candidates = candidates;
    this.context = context;
    this.index = context.transaction().read(definition);
    this.table = context.transaction().read(plan.table());
  }

  @Override
  public long[][] find(Batch input, VectorColumn queries) {
    long[][] found = new long[input.size()][];
    for (int row = 0; row < found.length; row++) {
      context.checkCancelled();
      found[row] = queries.isNull(row) ? new long[0] : find(input, row, queries.get(row));
    }
    return found;
  }

  private long[] find(Batch input, int row, float[] query) {
    if (bounds.count() == 0 || Double.isNaN(bounds.radius())) {
      return new long[0];
    }
    VectorMatches matches = nearest(input, row, query, bounds.count());
    long[] rowIds = Arrays.copyOf(matches.rowIds(), matches.count());
    return bounds.limitsDistance() ? verified(rowIds, query) : rowIds;
  }

  /** The nearest rows that pass the filter for an input row. */
  VectorMatches nearest(Batch input, int row, float[] query, int count) {
    boolean all = count >= Integer.MAX_VALUE - 8;
    VectorMatches matches =
        !all && candidates.areAsked() ? nearestAsking(input, row, query, count) : null;
    if (matches == null) {
      RowIdSet filter = candidates.rowIds(input, row);
      matches =
          all
              ? index.within(query, bounds.radius(), filter)
              : index.nearest(query, count, plan.accuracyPercent(), filter);
    }
    count(matches);
    return matches;
  }

  private void count(VectorMatches matches) {
    OperatorProfile profile = context.profile(plan);
    if (profile != null) {
      profile.addVectors(matches.vectorsScanned(), matches.vectorsRanked());
    }
  }

  /** The nearest rows that pass the filter, or null when too few near the query do. */
  private @Nullable VectorMatches nearestAsking(Batch input, int row, float[] query, int count) {
    CandidateRows filter = candidates.asked(input, row);
    VectorMatches matches = index.nearestAsking(query, count, plan.accuracyPercent(), filter);
    candidates.passingShare().observe(filter.passed(), filter.asked());
    return matches;
  }

  /** The rows whose distance, computed as SQL does, is within the radius. */
  private long[] verified(long[] rowIds, float[] query) {
    Batch rows =
        table.fetch(rowIds, rowIds.length, new int[] {plan.vectorColumn()}, new ScanStatistics());
    VectorColumn vectors = (VectorColumn) rows.column(0);
    double[] distances = new double[rowIds.length];
    Distances.distances(
        plan.distance(), query, 0, vectors.values(), 0, rowIds.length, query.length, distances);
    int count = 0;
    for (int i = 0; i < rowIds.length; i++) {
      if (bounds.accepts(distances[i])) {
        rowIds[count++] = rowIds[i];
      }
    }
    return Arrays.copyOf(rowIds, count);
  }
}
