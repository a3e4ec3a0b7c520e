package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.SparseTerms;
import io.phenixdb.executor.value.codec.SparseVector;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.vector.Distance;
import java.util.List;

/**
 * Lower bounds of the distances of sparse vectors to a query, computed from their inverted index
 * term at a time. Confined to one run.
 *
 * <p>Each distance follows from the norms of both vectors and a sum over the components that they
 * share: of the products, or for the Manhattan distance of the smaller absolute value where the
 * signs agree. The bounds allow for the rounded weights, and for the 32-bit arithmetic of the
 * distance functions.
 */
final class SparseBounds {
  private static final double RELATIVE_ERROR = 1e-3;

  /** Covers products that underflow. */
  private static final double ABSOLUTE_ERROR = 1e-30;

  /** Beyond this and its reciprocal, squares overflow or underflow in 32 bits. */
  private static final double LARGEST = 1e12;

  private final TableReader table;
  private final LookupIndex index;
  private final Distance distance;
  private final SparseVector query;
  private final double queryNorm;
  private final long[] rowIds = new long[Batch.TARGET_ROWS];
  private final long[] terms = new long[Batch.TARGET_ROWS];

  SparseBounds(TableReader table, LookupIndex index, Distance distance, SparseVector query) {
    this.table = table;
    this.index = index;
    this.distance = distance;
    this.query = query;
    this.queryNorm =
        distance == Distance.MANHATTAN ? SparseTerms.l1Norm(query) : SparseTerms.l2Norm(query);
  }

  /** Whether the bounds hold for the query. */
  boolean hold() {
    return isModerate(queryNorm) || (queryNorm == 0 && distance != Distance.COSINE);
  }

  private static boolean isModerate(double norm) {
    return norm >= 1 / LARGEST && norm <= LARGEST;
  }

  /** The least distance of a row that gets no bound. */
  double ofOtherRows() {
    return distance == Distance.DOT ? 0 : Double.POSITIVE_INFINITY;
  }

  /** Computes the bounds. Only the inner product needs no norms, and so skips unrelated rows. */
  RowSums compute(ExecutionContext context) {
    RowSums shared = new RowSums();
    for (int i = 0; i < query.indexes().length; i++) {
      float value = query.components()[i];
      read(
          SparseTerms.listOf(query.indexes()[i]),
          context,
          (rowId, weight) -> shared.add(rowId, largestShare(value, weight)));
    }
    RowSums bounds = new RowSums();
    if (distance == Distance.DOT) {
      shared.forEach((rowId, sum) -> bounds.add(rowId, -sum - ABSOLUTE_ERROR));
    } else {
      read(
          distance == Distance.MANHATTAN ? SparseTerms.L1_NORMS : SparseTerms.L2_NORMS,
          context,
          (rowId, norm) -> bounds.add(rowId, bound(norm, shared.get(rowId))));
    }
    return bounds;
  }

  private double largestShare(double value, double weight) {
    if (Math.abs(weight) > LARGEST) {
      return Double.POSITIVE_INFINITY;
    }
    double share =
        distance != Distance.MANHATTAN
            ? value * weight
            : value * weight > 0 ? Math.min(Math.abs(value), Math.abs(weight)) : 0;
    return share + RELATIVE_ERROR * Math.abs(share);
  }

  private double bound(double norm, double shared) {
    if (distance == Distance.COSINE && norm == 0) {
      return Double.POSITIVE_INFINITY; // Its distance is NaN.
    }
    if (norm > LARGEST || (distance == Distance.COSINE && !isModerate(norm))) {
      return Double.NEGATIVE_INFINITY;
    }
    if (distance == Distance.COSINE) {
      return 1 - shared / (norm * queryNorm) - RELATIVE_ERROR;
    }
    double unshared =
        distance == Distance.MANHATTAN ? norm + queryNorm : norm * norm + queryNorm * queryNorm;
    double sum = Math.max(0, unshared * (1 - RELATIVE_ERROR) - 2 * shared - ABSOLUTE_ERROR);
    return distance == Distance.MANHATTAN ? sum : Math.sqrt(sum);
  }

  private void read(int list, ExecutionContext context, RowSums.Receiver receiver) {
    IndexCursor cursor = table.scanIndex(index, List.of(SparseTerms.keys(list)), false);
    for (int count; (count = cursor.nextWithKeys(rowIds, terms)) > 0; ) {
      context.checkCancelled();
      for (int i = 0; i < count; i++) {
        receiver.accept(rowIds[i], SparseTerms.weight(terms[i]));
      }
    }
  }
}
