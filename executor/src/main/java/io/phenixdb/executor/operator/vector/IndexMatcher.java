package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.executor.operator.search.UnindexedRows;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Searches with a vector index; rows at a radius are verified with their exact distance. */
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
    this.index =
        candidates.indexes().vectors(definition, context) instanceof VectorIndexDefinition covering
            ? context.transaction().read(covering)
            : new ScannedVectors(new UnindexedRows(plan, context), definition);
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
    VectorMatches matches =
        bounds.count() >= Integer.MAX_VALUE - 8
            ? counted(index.within(query, bounds.radius(), candidates.rowIds(input, row)))
            : ranking(input, row, query).best(bounds.count());
    long[] rowIds = Arrays.copyOf(matches.rowIds(), matches.count());
    return bounds.limitsDistance() ? verified(rowIds, query) : rowIds;
  }

  /** The rows that pass the filter for an input row, nearest first. */
  FilteredRanking<VectorMatches> ranking(Batch input, int row, float[] query) {
    FilteredRanking.Index<VectorMatches> nearest =
        new FilteredRanking.Index<>() {
          @Override
          public VectorMatches best(int count, @Nullable RowIdSet rows) {
            return counted(index.nearest(query, count, plan.accuracyPercent(), rows));
          }

          @Override
          public @Nullable VectorMatches bestPassing(int count, BatchFilter test) {
            return index.nearestAsking(query, count, plan.accuracyPercent(), test)
                    instanceof VectorMatches found
                ? counted(found)
                : null;
          }
        };
    return new FilteredRanking<>(nearest, candidates, input, row);
  }

  private VectorMatches counted(VectorMatches matches) {
    if (context.profile(plan) instanceof OperatorProfile profile) {
      profile.addVectors(matches.vectorsScanned(), matches.vectorsRanked());
    }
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
