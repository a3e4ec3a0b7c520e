package io.phenixdb.storage.index.vector;

import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Vectors of an index taken as queries, each left out of its own answer, with the truth about them:
 * what an index measures itself with to learn how hard it must search for a recall.
 *
 * <p>Each query is asked for its {@link #K} nearest rows at some <em>points</em>: at point p under
 * a filter that accepts one row of {@code 10^p}, chosen without regard to the vectors.
 *
 * <p>Immutable. The work is done on the common pool, with the same results each time.
 */
public final class HeldBackQueries {
  /** Rows that each query asks for. */
  public static final int K = 10;

  /** How much rarer accepted rows are from one point to the next. */
  public static final int POINT_FACTOR = 10;

  /** Fewest and most queries of a sample; between them as many as their answers may cost. */
  private static final int MIN_QUERIES = 64;

  private static final int MAX_QUERIES = 256;

  /** Component differences that the exact answers of a sample may cost. */
  private static final double EXACT_WORK = 3.2e10;

  /** Queries that are answered in one pass over the vectors. */
  private static final int PASS = 16;

  private final Query[] queries;

  private HeldBackQueries(Query[] queries) {
    this.queries = queries;
  }

  /**
   * One query.
   *
   * @param slot where its vector is stored
   * @param rowId the row whose vector it is, which its answers do not contain
   * @param bounds the exact distance of its tenth neighbour by point; infinite when there is none
   */
  public record Query(Ranking ranking, int slot, long rowId, double[] bounds) {}

  /** A search that is measured, used by one thread at a time. */
  public interface Search {
    /** Offers what it finds among the rows that the filter accepts. */
    void nearest(Query query, RowFilter filter, NearestRows rows);
  }

  /** How many queries to draw from a store. */
  public static int wanted(VectorStore store) {
    double costOfOne = Math.max(1, (double) store.size() * store.dimension());
    return (int) Math.max(MIN_QUERIES, Math.min(MAX_QUERIES, EXACT_WORK / costOfOne));
  }

  /**
   * Draws queries and finds their exact answers. O(queries * vectors * dimension).
   *
   * @param slots gives slots at random; what holds no vector or a zero vector is passed over
   * @param wanted queries to draw; fewer come when the source gives too few
   */
  public static HeldBackQueries draw(
      VectorStore store, Distance distance, int points, int wanted, IntSupplier slots) {
    int[] drawn = new int[wanted];
    int count = 0;
    for (int attempt = 0; attempt < wanted * 20 && count < wanted; attempt++) {
      int slot = slots.getAsInt();
      if (store.rowId(slot) != VectorStore.EMPTY && store.squaredNorm(slot) > 0) {
        drawn[count++] = slot;
      }
    }
    int found = count;
    return new HeldBackQueries(
        IntStream.range(0, Math.ceilDiv(found, PASS))
            .parallel()
            .mapToObj(
                pass -> Arrays.copyOfRange(drawn, pass * PASS, Math.min(found, (pass + 1) * PASS)))
            .flatMap(some -> answer(store, distance, points, some))
            .toArray(Query[]::new));
  }

  /** Queries. */
  public int count() {
    return queries.length;
  }

  /** Finds the exact answers of some queries, each vector being read once for all of them. */
  private static Stream<Query> answer(
      VectorStore store, Distance distance, int points, int[] querySlots) {
    Answer[] answers = new Answer[querySlots.length];
    for (int i = 0; i < answers.length; i++) {
      answers[i] = new Answer(store, distance, points, querySlots[i]);
    }
    int end = store.end();
    for (int slot = 0; slot < end; slot++) {
      long rowId = store.rowId(slot);
      if (rowId != VectorStore.EMPTY) {
        for (Answer answer : answers) {
          answer.offer(store, slot, rowId);
        }
      }
    }
    return Arrays.stream(answers).map(Answer::finish);
  }

  /** The exact answer of one query while it is being found. */
  private static final class Answer {
    private final Ranking ranking;
    private final int querySlot;
    private final long queryRow;
    private final NearestRows[] nearest;
    private final RowFilter[] filters;

    Answer(VectorStore store, Distance distance, int points, int querySlot) {
      this.ranking = store.ranking(distance, querySlot);
      this.querySlot = querySlot;
      this.queryRow = store.rowId(querySlot);
      this.nearest = new NearestRows[points];
      this.filters = new RowFilter[points];
      for (int point = 0; point < points; point++) {
        nearest[point] = new NearestRows(K);
        filters[point] = filter(point, queryRow);
      }
    }

    void offer(VectorStore store, int slot, long rowId) {
      double rank = store.rank(ranking, slot);
      for (int point = 0; point < nearest.length; point++) {
        if (rank <= nearest[point].bound() && filters[point].accepts(rowId)) {
          nearest[point].offer(rank, rowId);
        }
      }
    }

    Query finish() {
      double[] bounds = new double[nearest.length];
      for (int point = 0; point < bounds.length; point++) {
        VectorMatches exact = nearest[point].drain(ranking, 0, 0);
        bounds[point] =
            exact.count() < K ? Double.POSITIVE_INFINITY : exact.distances()[exact.count() - 1];
      }
      return new Query(ranking, querySlot, queryRow, bounds);
    }
  }

  /** Accepts a fraction of the rows that does not depend on their vectors, the query never. */
  private static RowFilter filter(int point, long query) {
    if (point == 0) {
      return row -> row != query;
    }
    long accepted = (1L << 40) / (long) Math.pow(POINT_FACTOR, point);
    return row -> row != query && ((row * 0x9E3779B97F4A7C15L) >>> 24) < accepted;
  }

  /**
   * The recall of a search at a point: of equally distant rows each will do.
   *
   * @param limit most queries to ask
   * @param searches makes a search for each thread
   */
  public RecallEstimate recall(int point, int limit, Supplier<Search> searches) {
    int asked = Math.min(limit, queries.length);
    int groups = Math.min(16, asked);
    double[] recalls = new double[asked];
    IntStream.range(0, groups)
        .parallel()
        .forEach(group -> {
          Search search = searches.get();
          for (int i = group; i < asked; i += groups) {
            recalls[i] = recall(search, queries[i], point);
          }
        });
    return RecallEstimate.of(recalls);
  }

  private static double recall(Search search, Query query, int point) {
    NearestRows nearest = new NearestRows(K);
    search.nearest(query, filter(point, query.rowId()), nearest);
    VectorMatches found = nearest.drain(query.ranking(), 0, 0);
    int hits = 0;
    while (hits < found.count() && found.distances()[hits] <= query.bounds()[point]) {
      hits++;
    }
    return (double) hits / K;
  }
}
