package io.phenixdb.executor.health;

import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.batch.VectorColumn;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.read.ScanRequest;
import io.phenixdb.storage.read.ScanStatistics;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.read.VectorReader;
import io.phenixdb.storage.vector.VectorMatches;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a vector column, from samples of its HOT and WARM rows.
 *
 * @param drift how well the newest fifth of the rows can be told from the rest, 0 to 1
 * @param recall of the column's index for queries like the newest rows; null without an index
 * @param nearDuplicates the share of rows with a near-duplicate; null without an index
 * @param warning null if nothing is wrong
 */
public record VectorHealth(
    double drift,
    boolean drifted,
    @Nullable Double recall,
    @Nullable Double nearDuplicates,
    @Nullable String warning) {

  private static final int MAX_BLOCKS = 256;
  private static final int SAMPLE = 256;
  private static final int MIN_SAMPLE = 100;
  private static final int NEWEST_ONE_IN = 5;
  private static final int RECALL_QUERIES = 16;
  private static final int NEIGHBOURS = 10;

  /** About three standard errors of the smallest samples. */
  private static final double DRIFTED = 0.3;

  private static final double DISJOINT = 0.99;
  private static final double RECALL_TOLERANCE = 0.05;

  /** Of a vector's norm. For unit vectors it is a cosine similarity of 0.995. */
  private static final double DUPLICATE_DISTANCE = 0.1;

  /**
   * Examines a column; null if it has too few vectors.
   *
   * @param index an index of the column, or null
   */
  public static @Nullable VectorHealth of(
      Transaction transaction,
      TableDefinition table,
      int column,
      @Nullable VectorIndexDefinition index) {
    TableReader reader = transaction.read(table);
    long[] rowIds = rowIds(reader);
    int split = rowIds.length - rowIds.length / NEWEST_ONE_IN;
    List<float[]> older = sample(reader, column, Arrays.copyOf(rowIds, split));
    List<float[]> newer = sample(reader, column, Arrays.copyOfRange(rowIds, split, rowIds.length));
    int size = Math.min(older.size(), newer.size());
    if (size < MIN_SAMPLE) {
      return null;
    }
    double drift = VectorSamples.drift(older.subList(0, size), newer.subList(0, size));
    List<float[]> both = Stream.concat(older.stream(), newer.stream()).toList();
    String warning = warning(drift, both);
    if (index == null) {
      return new VectorHealth(drift, drift >= DRIFTED, null, null, warning);
    }
    VectorReader search = transaction.read(index);
    double recall =
        newer.stream()
            .limit(RECALL_QUERIES)
            .mapToDouble(query -> search.recall(query, NEIGHBOURS))
            .average()
            .orElseThrow();
    if (recall < index.targetAccuracyPercent() / 100.0 - RECALL_TOLERANCE) {
      String remedy = "recall is below its target: REINDEX INDEX " + ObjectText.name(index.name());
      warning = warning == null ? remedy : warning + "; " + remedy;
    }
    // One of the newer rows for every four older ones, as in the table.
    List<float[]> probes = both.subList(0, older.size() + size / (NEWEST_ONE_IN - 1));
    long duplicates =
        probes.stream().filter(probe -> hasTwin(probe, search, reader, column)).count();
    return new VectorHealth(
        drift, drift >= DRIFTED, recall, (double) duplicates / probes.size(), warning);
  }

  private static @Nullable String warning(double drift, List<float[]> vectors) {
    if (VectorSamples.hasTwoScales(vectors)) {
      return "the column seems to mix two models: the norms of its vectors form two groups";
    }
    if (drift >= DISJOINT) {
      return "the column may mix two models: new vectors are nowhere near the older ones";
    }
    return drift >= DRIFTED ? "new vectors are distributed differently from older ones" : null;
  }

  private static boolean hasTwin(
      float[] vector, VectorReader search, TableReader table, int column) {
    VectorMatches nearest = search.nearest(vector, 2, 90, null);
    List<float[]> found = vectors(table, column, Arrays.copyOf(nearest.rowIds(), nearest.count()));
    double bound = Math.pow(DUPLICATE_DISTANCE * VectorSamples.norm(vector), 2);
    return found.size() == 2
        && found.stream().allMatch(other -> VectorSamples.squaredDistance(vector, other) <= bound);
  }

  /** The ids of committed rows, which ascend in the order of their writing. */
  private static long[] rowIds(TableReader table) {
    LongStream.Builder ids = LongStream.builder();
    ScanRequest request =
        new ScanRequest(
            new int[] {ScanRequest.ROW_ID}, List.of(), Set.of(Tier.HOT, Tier.WARM), MAX_BLOCKS);
    try (BatchCursor cursor = table.scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int row = 0; row < batch.size(); row++) {
          ids.add(((LongColumn) batch.column(0)).get(row));
        }
      }
    }
    return ids.build().filter(id -> id > 0).sorted().toArray();
  }

  /** Vectors in random order; the same rows give the same sample. */
  private static List<float[]> sample(TableReader table, int column, long[] rowIds) {
    Random random = new Random(rowIds.length);
    int size = Math.min(SAMPLE, rowIds.length);
    long[] chosen = new long[size];
    for (int i = 0; i < size; i++) {
      int other = i + random.nextInt(rowIds.length - i);
      chosen[i] = rowIds[other];
      rowIds[other] = rowIds[i];
    }
    return vectors(table, column, chosen);
  }

  private static List<float[]> vectors(TableReader table, int column, long[] rowIds) {
    List<float[]> vectors = new ArrayList<>();
    if (rowIds.length > 0
        && table.peek(rowIds, rowIds.length, new int[] {column}, new ScanStatistics()).column(0)
            instanceof VectorColumn values) {
      IntStream.range(0, rowIds.length)
          .filter(row -> !values.isNull(row))
          .forEach(row -> vectors.add(values.get(row)));
    }
    return vectors;
  }
}
