package io.phenixdb.executor.monitor.health;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a vector column, from samples of its HOT and WARM rows.
 *
 * @param index of the column, or null
 * @param sinceTraining whether the new rows are those that came after the index was trained, rather
 *     than the newest fifth
 * @param drift of the column, or the worst of its tenants
 * @param recall of the index for queries like the new rows; null without an index
 * @param searches the recall of the searches that users have sent to the index
 * @param nearDuplicates the share of rows with a near-duplicate
 * @param tenants the drift of each tenant; empty without a tenant column
 */
public record VectorHealth(
    TableDefinition table,
    int column,
    @Nullable VectorIndexDefinition index,
    boolean sinceTraining,
    Drift drift,
    @Nullable Double recall,
    MeasuredRecall searches,
    double nearDuplicates,
    List<TenantDrift> tenants) {

  private static final int NEIGHBOURS = 10;
  private static final double RECALL_TOLERANCE = 0.05;

  /** Each query costs an exact search, so more are asked only if these miss the target. */
  private static final int FIRST_QUERIES = 16;

  private static final int CONFIRMING_QUERIES = 64;

  /**
   * Examines a sample.
   *
   * @param tenants null if the table has no tenant column
   * @param check throws when the caller is cancelled
   */
  static VectorHealth of(
      Transaction transaction,
      VectorColumns.Found found,
      MeasuredRecall searches,
      VectorColumnSample sample,
      @Nullable List<TenantDrift> tenants,
      Runnable check) {
    Drift drift =
        tenants == null
            ? Drift.of(sample)
            : tenants.stream().map(TenantDrift::drift).reduce(Drift.NONE, Drift::worse);
    NearDuplicates duplicates =
        new NearDuplicates(transaction.read(found.table()), found.column(), check);
    VectorIndexDefinition index = found.index();
    return new VectorHealth(
        found.table(),
        found.column(),
        index,
        tenants == null && sample.sinceTraining(),
        drift,
        index == null ? null : recall(transaction, index, sample.newer(), check),
        searches,
        index == null
            ? duplicates.share(sample.all())
            : duplicates.share(sample.all(), transaction.read(index)),
        tenants == null ? List.of() : tenants);
  }

  /**
   * The recall of an index. The queries are its own vectors, at least {@value #CONFIRMING_QUERIES}.
   */
  static double recall(
      Transaction transaction, VectorIndexDefinition index, List<float[]> queries, Runnable check) {
    VectorReader search = transaction.read(index);
    double first = meanRecall(search, queries.subList(0, FIRST_QUERIES), check);
    return first >= index.targetAccuracyPercent() / 100.0
        ? first
        : meanRecall(search, queries.subList(0, CONFIRMING_QUERIES), check);
  }

  private static double meanRecall(VectorReader search, List<float[]> queries, Runnable check) {
    double hits = 0;
    for (float[] query : queries) {
      check.run();
      // A query finds itself, which does not count.
      hits += Math.max(0, Math.round(search.recall(query, NEIGHBOURS + 1) * (NEIGHBOURS + 1)) - 1);
    }
    return hits / NEIGHBOURS / queries.size();
  }

  static boolean isLow(double recall, VectorIndexDefinition index) {
    return recall < index.targetAccuracyPercent() / 100.0 - RECALL_TOLERANCE;
  }

  /** Whether the index misses its target for the new vectors. */
  public boolean hasLowRecall() {
    return index != null && recall != null && isLow(recall, index);
  }

  /** The same with a newer measurement of real searches. */
  VectorHealth with(MeasuredRecall latest) {
    return new VectorHealth(
        table, column, index, sinceTraining, drift, recall, latest, nearDuplicates, tenants);
  }

  /** What is wrong, or null. */
  public @Nullable String warning() {
    List<String> warnings = new ArrayList<>();
    if (drift.warning() instanceof String warning) {
      warnings.add(warning);
    }
    if (index != null && hasLowRecall()) {
      warnings.add("recall is below its target: REINDEX INDEX " + ObjectText.name(index.name()));
    }
    return warnings.isEmpty() ? null : String.join("; ", warnings);
  }
}
