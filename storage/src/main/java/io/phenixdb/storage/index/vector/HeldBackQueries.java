package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.schedule.PacedTasks;
import io.phenixdb.storage.runtime.schedule.ParallelParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Vectors of an index taken as queries, with their exact answers, by which the index calibrates its
 * effort. An answer leaves out the row of the query and its {@link NearCopies}.
 *
 * <p>Each query is asked for its {@link #K} nearest rows at some <em>points</em>: at point p under
 * a filter that accepts one row of {@code 10^p}, chosen without regard to the vectors.
 *
 * <p>Immutable. The work is done on all cores, with the same results each time.
 */
public final class HeldBackQueries {
  /** Rows that each query asks for. */
  public static final int K = 10;

  /** How much rarer accepted rows are from one point to the next. */
  public static final int POINT_FACTOR = 10;

  /** Fewest and most queries of a sample; between them as many as their answers may cost. */
  private static final int MIN_QUERIES = 128;

  private static final int MAX_QUERIES = 256;

  /** Component differences that the exact answers of a sample may cost. */
  private static final double EXACT_WORK = 2e11;

  /** By point, the rows beyond {@link #K} that are kept, because copies are among them. */
  private static final int[] SPARE_ROWS = {NearCopies.MAX_COUNT, 80, 16, 8};

  private final VectorStore store;

  private final Query[] queries;

  private HeldBackQueries(VectorStore store, Query[] queries) {
    this.store = store;
    this.queries = queries;
  }

  /**
   * One query.
   *
   * @param leftOut the rows that its answers do not contain
   * @param answers by point
   */
  public record Query(Ranking ranking, Set<Long> leftOut, List<VectorMatches> answers) {}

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
   * Draws queries and finds their exact answers in one pass over the table. O(queries * vectors *
   * dimension).
   *
   * @param rowIds gives rows at random; those that are gone or have a zero vector are skipped
   * @param wanted queries to draw; fewer come when the source gives too few
   */
  public static HeldBackQueries draw(
      VectorStore store, Distance distance, int points, int wanted, LongSupplier rowIds) {
    List<Answer> answers = new ArrayList<>();
    float[] vector = new float[store.dimension()];
    for (int attempt = 0; attempt < wanted * 20 && answers.size() < wanted; attempt++) {
      long rowId = rowIds.getAsLong();
      if (store.vectors().read(rowId, vector, 0)
          && Distances.squaredNorm(vector, 0, vector.length) > 0) {
        answers.add(new Answer(new Ranking(distance, vector), rowId, points));
      }
    }
    if (!answers.isEmpty()) {
      long[] all = store.rowIds().toArray();
      Executor paced = PacedTasks.paced();
      ParallelRanges.run(
          all.length,
          (start, end) ->
              paced.execute(() -> answer(store, Arrays.copyOfRange(all, start, end), answers)));
    }
    return new HeldBackQueries(
        store, answers.stream().map(answer -> answer.finish(store)).toArray(Query[]::new));
  }

  /** Queries. */
  public int count() {
    return queries.length;
  }

  private static void answer(VectorStore store, long[] rowIds, List<Answer> answers) {
    Answer first = answers.getFirst();
    VectorTile tile = new VectorTile(store, first.ranking);
    int[] lastPoints = new int[VectorTile.ROWS];
    for (int from = 0; from < rowIds.length; from += VectorTile.ROWS) {
      int count = tile.read(rowIds, from);
      for (int i = 0; i < count; i++) {
        lastPoints[i] = lastPoint(rowIds[from + i], first.nearest.length);
      }
      for (Answer answer : answers) {
        double[] ranks = tile.ranks(answer.ranking);
        for (int i = 0; i < count; i++) {
          if (ranks[i] <= answer.bounds[lastPoints[i]] && tile.has(i)) {
            answer.offer(ranks[i], rowIds[from + i], lastPoints[i]);
          }
        }
      }
    }
  }

  /** The exact answer of one query while it is being found. Thread-safe. */
  private static final class Answer {
    private final Ranking ranking;
    private final long queryRow;
    private final NearestRows[] nearest;

    /** By point, the rank beyond which neither it nor an earlier point wants a row. */
    private volatile double[] bounds;

    Answer(Ranking ranking, long queryRow, int points) {
      this.ranking = ranking;
      this.queryRow = queryRow;
      this.nearest =
          Arrays.stream(SPARE_ROWS, 0, points)
              .mapToObj(spare -> new NearestRows(K + spare))
              .toArray(NearestRows[]::new);
      this.bounds = Arrays.stream(nearest).mapToDouble(NearestRows::bound).toArray();
    }

    synchronized void offer(double rank, long rowId, int lastPoint) {
      double[] tighter = new double[nearest.length];
      double loosest = Double.NEGATIVE_INFINITY;
      for (int point = 0; point < nearest.length; point++) {
        if (point <= lastPoint && rowId != queryRow) {
          nearest[point].offer(rank, rowId);
        }
        loosest = Math.max(loosest, nearest[point].bound());
        tighter[point] = loosest;
      }
      bounds = tighter;
    }

    Query finish(VectorStore store) {
      List<VectorMatches> found =
          Arrays.stream(nearest).map(rows -> rows.drain(ranking, 0, 0)).toList();
      Set<Long> leftOut =
          LongStream.concat(
                  LongStream.of(queryRow),
                  NearCopies.among(found.getFirst(), ranking.query(), store))
              .boxed()
              .collect(Collectors.toSet());
      return new Query(
          ranking, leftOut, found.stream().map(rows -> without(leftOut, rows)).toList());
    }

    private static VectorMatches without(Set<Long> leftOut, VectorMatches rows) {
      int[] kept =
          IntStream.range(0, rows.count())
              .filter(i -> !leftOut.contains(rows.rowIds()[i]))
              .limit(K)
              .toArray();
      return rows.select(kept, kept.length);
    }
  }

  /** The last of this many points whose filter accepts a row. */
  private static int lastPoint(long rowId, int points) {
    long hash = (rowId * 0x9E3779B97F4A7C15L) >>> 24;
    int point = 0;
    for (long accepted = (1L << 40) / POINT_FACTOR;
        point + 1 < points && hash < accepted;
        accepted /= POINT_FACTOR) {
      point++;
    }
    return point;
  }

  /**
   * Accepts a fraction of the rows that does not depend on their vectors, and none that are left
   * out.
   */
  private static RowFilter filter(int point, Query query) {
    return row -> lastPoint(row, point + 1) == point && !query.leftOut().contains(row);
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
    IntConsumer measure =
        group -> {
          Search search = searches.get();
          for (int i = group; i < asked; i += groups) {
            recalls[i] = recall(search, queries[i], point);
          }
        };
    Executor paced = PacedTasks.paced();
    ParallelParts.forEach(groups, group -> paced.execute(() -> measure.accept(group)));
    return RecallEstimate.of(recalls);
  }

  private double recall(Search search, Query query, int point) {
    NearestRows nearest = new NearestRows(K);
    search.nearest(query, filter(point, query), nearest);
    return ExactAnswers.recall(
        query.answers().get(point),
        nearest.drain(query.ranking(), 0, 0),
        rowId -> store.find(rowId) >= 0);
  }
}
