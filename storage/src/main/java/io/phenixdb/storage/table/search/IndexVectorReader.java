package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TunedVectorReader;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A vector index under one transaction: the index's rows that are visible, merged with the
 * transaction's own rows, which are ranked exactly. Confined to the transaction's thread.
 */
final class IndexVectorReader implements TunedVectorReader {
  /** Vectors that are looked at in the time that a search loses by meeting rejected rows. */
  private static final int VECTORS_FOR_A_SEARCH = 5_000;

  private final VectorIndexDefinition definition;
  private final VectorIndex index;
  private final VectorIndexMaintainer maintainer;
  private final RowSource source;
  private @Nullable Search last;
  private Tuning tuning = Tuning.NONE;

  private record Search(
      float[] query,
      float[] components,
      int k,
      SearchTarget target,
      @Nullable Object filter,
      SearchSeries series) {}

  IndexVectorReader(
      VectorIndexDefinition definition, VectorIndexMaintainer maintainer, RowSource source) {
    this.definition = definition;
    this.maintainer = maintainer;
    this.index = maintainer.index();
    this.source = source;
  }

  @Override
  public Tuning tuning(int accuracyPercent, @Nullable RowIdSet filter) {
    return new Tuning(
        maintainer.monitor().widening(accuracy(accuracyPercent), filter != null),
        filter != null
            && filter.isKept()
            && filter.countSearch() * VECTORS_FOR_A_SEARCH >= index.size());
  }

  @Override
  public void use(Tuning next) {
    tuning = next;
  }

  @Override
  public void offer(float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter) {
    maintainer.monitor().offer(query, k, accuracy(accuracyPercent), filter);
  }

  @Override
  public double recall(float[] query, int k) {
    use(tuning(0, null));
    return TunedVectorReader.super.recall(query, k);
  }

  @Override
  public VectorMatches nearest(
      float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter) {
    SearchTarget target = check(query, k, accuracyPercent);
    VisibleEntries visible = visible(filter, series(query, k, target, filter));
    return withOwn(visible.toRows(index.nearest(query, k, target, visible)), query, k, filter);
  }

  @Override
  public @Nullable VectorMatches nearestAsking(
      float[] query, int k, int accuracyPercent, BatchFilter filter) {
    SearchTarget target = check(query, k, accuracyPercent);
    VisibleEntries visible = visible(null, series(query, k, target, filter));
    VectorMatches committed = index.nearestAsking(query, k, target, visible, visible.byKey(filter));
    return committed == null
        ? null
        : withOwn(visible.toRows(committed), query, k, ownAccepted(filter));
  }

  /** The transaction's own rows that a filter accepts, or null when it has none. */
  private @Nullable RowIdSet ownAccepted(BatchFilter filter) {
    UncommittedRows own = source.ownRows(definition.tableId());
    int count = own.rows().size();
    if (count == 0) {
      return null;
    }
    int[] positions = new int[count];
    int accepted = filter.accepted(own.rowIds(), count, positions);
    RowIdSet rows = new RowIdSet();
    for (int i = 0; i < accepted; i++) {
      rows.add(own.rowIds()[positions[i]]);
    }
    return rows;
  }

  private VectorMatches withOwn(
      VectorMatches committed, float[] query, int k, @Nullable RowIdSet filter) {
    NearestRows own = new NearestRows(k);
    Ranking ranking = rankOwn(query, Double.POSITIVE_INFINITY, filter, own);
    return ranking == null ? committed : merge(committed, own.drain(ranking, 0, 0), k);
  }

  @Override
  public VectorMatches within(float[] query, double radius, @Nullable RowIdSet filter) {
    check(query);
    VisibleEntries visible = visible(filter, null);
    VectorMatches committed = visible.toRows(index.within(query, radius, visible));
    NearestRows own = new NearestRows(Integer.MAX_VALUE - 8);
    Ranking ranking = rankOwn(query, radius, filter, own);
    return ranking == null
        ? committed
        : merge(committed, own.drain(ranking, 0, 0), Integer.MAX_VALUE);
  }

  private VisibleEntries visible(@Nullable RowIdSet filter, @Nullable SearchSeries series) {
    TableReader table = source.reader(definition.tableId());
    return filter == null
        ? new VisibleEntries(maintainer.versions(), table::visible, series)
        : new VisibleEntries.InSet(
            maintainer.versions(),
            index.size(),
            table::visible,
            filter,
            series,
            tuning.recurring());
  }

  /** The series of the last search if this one only asks for more rows, and otherwise a new one. */
  @SuppressWarnings("ReferenceEquality")
  private SearchSeries series(float[] query, int k, SearchTarget target, @Nullable Object filter) {
    Search before = last;
    boolean resumes =
        before != null
            && k > before.k
            && target.equals(before.target)
            && filter == before.filter
            && query == before.query
            && Arrays.equals(query, before.components);
    SearchSeries series = before != null && resumes ? before.series : new SearchSeries();
    last = new Search(query, query.clone(), k, target, filter, series);
    return series;
  }

  /** Ranks the transaction's own rows; returns null when there are none. */
  private @Nullable Ranking rankOwn(
      float[] query, double radius, @Nullable RowIdSet filter, NearestRows nearest) {
    UncommittedRows own = source.ownRows(definition.tableId());
    int count = own.rows().size();
    if (count == 0) {
      return null;
    }
    Ranking ranking = new Ranking(index.distance(), query);
    VectorColumn vectors = (VectorColumn) own.rows().column(definition.column());
    int dimension = vectors.dimension();
    for (int row = 0; row < count; row++) {
      long rowId = own.rowIds()[row];
      if (vectors.isNull(row) || (filter != null && !filter.accepts(rowId))) {
        continue;
      }
      int offset = row * dimension;
      double rank =
          ranking.rank(
              vectors.values(), offset, Distances.squaredNorm(vectors.values(), offset, dimension));
      if (radius == Double.POSITIVE_INFINITY || ranking.distance(rank) <= radius) {
        nearest.offer(rank, rowId);
      }
    }
    return ranking;
  }

  private static VectorMatches merge(VectorMatches a, VectorMatches b, int k) {
    int count = (int) Math.min(k, (long) a.count() + b.count());
    long[] rowIds = new long[count];
    double[] distances = new double[count];
    int i = 0;
    int j = 0;
    for (int out = 0; out < count; out++) {
      boolean fromA = j == b.count() || (i < a.count() && precedes(a, i, b, j));
      rowIds[out] = fromA ? a.rowIds()[i] : b.rowIds()[j];
      distances[out] = fromA ? a.distances()[i++] : b.distances()[j++];
    }
    return new VectorMatches(
        rowIds, distances, count, a.vectorsScanned() + b.count(), a.vectorsRanked() + b.count());
  }

  private static boolean precedes(VectorMatches a, int i, VectorMatches b, int j) {
    int byDistance = Double.compare(a.distances()[i], b.distances()[j]);
    return byDistance != 0 ? byDistance < 0 : a.rowIds()[i] < b.rowIds()[j];
  }

  /** Checks what was asked for and returns the target. */
  private SearchTarget check(float[] query, int k, int accuracyPercent) {
    check(query);
    if (k < 0 || accuracyPercent < 0 || accuracyPercent > 100) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "a search for "
              + k
              + " rows at accuracy "
              + accuracyPercent
              + " is not possible:"
              + " the number of rows must not be negative, the accuracy between 0 and 100");
    }
    return new SearchTarget(accuracy(accuracyPercent), tuning.widening());
  }

  private int accuracy(int accuracyPercent) {
    return accuracyPercent == 0 ? definition.targetAccuracyPercent() : accuracyPercent;
  }

  private void check(float[] query) {
    if (query.length != index.dimension()) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "the query vector has "
              + query.length
              + " dimensions, index "
              + definition.name()
              + " needs "
              + index.dimension());
    }
    for (float component : query) {
      if (!Float.isFinite(component)) {
        throw new DatabaseException(
            SqlState.DATA_EXCEPTION,
            "a component of the query vector is " + component + ": all must be finite");
      }
    }
  }
}
