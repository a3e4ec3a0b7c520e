package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.search.UnindexedRows;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Searches exactly in place of a partial index whose predicate the filter does not imply. */
record ScannedVectors(UnindexedRows table, VectorIndexDefinition planned) implements VectorReader {
  @Override
  public VectorMatches nearest(
      float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter) {
    return search(query, k, Double.POSITIVE_INFINITY, filter);
  }

  @Override
  public @Nullable VectorMatches nearestAsking(
      float[] query, int k, int accuracyPercent, BatchFilter filter) {
    return null;
  }

  @Override
  public VectorMatches within(float[] query, double radius, @Nullable RowIdSet filter) {
    return search(query, Integer.MAX_VALUE - 8, radius, filter);
  }

  private VectorMatches search(float[] query, int k, double radius, @Nullable RowIdSet filter) {
    Ranking ranking = new Ranking(planned.distance(), query);
    NearestRows nearest = new NearestRows(k);
    long[] scanned = {0};
    table.read(
        List.of(planned.column()),
        filter,
        (rowIds, rows) -> {
          VectorColumn vectors = (VectorColumn) rows.column(0);
          ScanMatcher.checkDimension(query, vectors);
          scanned[0] += rowIds.length;
          for (int row = 0; row < rowIds.length; row++) {
            int offset = row * query.length;
            float norm = Distances.squaredNorm(vectors.values(), offset, query.length);
            double rank = ranking.rank(vectors.values(), offset, norm);
            if (!vectors.isNull(row)
                && (radius == Double.POSITIVE_INFINITY || ranking.distance(rank) <= radius)) {
              nearest.offer(rank, rowIds[row]);
            }
          }
        });
    return nearest.drain(ranking, scanned[0], scanned[0]);
  }
}
