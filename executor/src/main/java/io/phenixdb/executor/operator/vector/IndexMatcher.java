package io.phenixdb.executor.operator.vector;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.executor.operator.search.Fingerprint;
import io.phenixdb.executor.operator.search.UnindexedRows;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Searches with a vector index; rows at a radius are verified with their exact distance. */
final class IndexMatcher implements VectorMatcher {
  private final PhysicalPlan.VectorSearch plan;
  private final SearchBounds bounds;
  private final CandidateFilter candidates;
  private final @Nullable Keyset keyset;
  private final ExecutionContext context;
  private final VectorReader index;

  /** Null if the filter does not imply the predicate of any index. */
  private final @Nullable VectorIndexDefinition covering;

  private final TableReader table;

  /** A keyset condition in one run, with the filter of the other conditions and its own. */
  record Keyset(KeysetCondition condition, CandidateFilter rest, CandidateFilter own) {}

  IndexMatcher(
      PhysicalPlan.VectorSearch plan,
      SearchBounds bounds,
      CandidateFilter candidates,
      @Nullable Keyset keyset,
      ExecutionContext context) {
    this.keyset = keyset;
    this.plan = plan;
    this.bounds = bounds;
    this.candidates = candidates;
    this.context = context;
    VectorIndexDefinition planned = requireNonNull(plan.index());
    this.covering = candidates.indexes().vectors(planned, context);
    this.index =
        covering == null
            ? new ScannedVectors(new UnindexedRows(plan, context), planned)
            : context.transaction().read(covering);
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
  StagedRanking ranking(Batch input, int row, float[] query) {

    RowGoal goal = RowGoal.of(plan, context);
    boolean hasOffset = goal == null ? bounds.hasOffset() : goal.hasOffset();
    long tableRows = candidates.tableRows();
    int accuracy =
        covering == null
                || tableRows <= VectorIndex.EXACT_UP_TO
                || (goal == null && !hasOffset && bounds.count() >= tableRows)
            ? TunedIndex.EXACT
            : plan.accuracyPercent() == 0
                ? covering.targetAccuracyPercent()
                : plan.accuracyPercent();
    TunedIndex tuned = new TunedIndex(index, query, accuracy, context.profile(plan));
    Keyset page = keyset != null && keyset.condition().measuresFrom(query, context) ? keyset : null;
    CandidateFilter filter = page == null ? candidates : page.rest();
    int effort = context.session().searchEffort();
    long key =
        Fingerprint.hash(query)
            + Fingerprint.hash(List.of(requireNonNull(plan.index()).id(), accuracy, effort))
            + context.transaction().rowIdSpace()
            + filter.fingerprint()
            + (goal == null ? 0 : goal.fingerprint());
    return new StagedRanking(
        tuned,
        new StagedRanking.Search(
            joins -> new FilteredRanking<>(tuned, filter, joins, input, row),
            joins -> new FilteredRanking<>(tuned, candidates, joins, input, row),
            page == null ? null : page.own().asked(input, row),
            goal,
            hasOffset,
            !hasOffset && page == null && !context.isBelowOffset(),
            filter.routes(),
            key),
        effort);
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
