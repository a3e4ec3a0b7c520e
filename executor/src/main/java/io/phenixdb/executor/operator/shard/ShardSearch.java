package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.text.CompiledMatch;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.QueryWeights;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the coordinator works out for a fragment that is a vector or text search. Thread-safe. */
final class ShardSearch {
  /**
   * A search of longer vectors, or of more postings, gains more from running on several nodes at
   * once.
   */
  private static final int MAX_SHORT_DIMENSION = 256;

  private static final long MAX_SHORT_POSTINGS = 20_000;
  private static final long MAX_SHORT_ROWS = 256;

  private final PhysicalPlan.FilteredSearch plan;
  private final List<Evaluator> rowCounts;
  private final @Nullable CompiledMatch match;

  /**
   * What is known of one execution.
   *
   * @param query null unless texts are searched
   * @param isShort as {@link io.phenixdb.storage.engine.ShardTask#isShort}
   */
  record Run(@Nullable WeightedQuery query, boolean isShort) {
    /** That of a fragment without a search. */
    static final Run NONE = new Run(null, false);
  }

  ShardSearch(
      PhysicalPlan.FilteredSearch plan,
      List<Expression> tenants,
      Function<Expression, Evaluator> compiler) {
    this.plan = plan;
    this.rowCounts =
        Stream.of(plan.limit(), plan.offset()).filter(Objects::nonNull).map(compiler).toList();
    this.match =
        plan instanceof PhysicalPlan.TextSearch search
            ? CompiledMatch.of(search.matches().getFirst(), tenants, compiler)
            : null;
  }

  /** Prepares an execution with the parameters of the fragment. */
  Run prepare(@Nullable Object[] parameters, ExecutionContext coordinator) {
    ExecutionContext fragment = coordinator.with(parameters);
    boolean isShort =
        plan.filter() == null
            && rowCounts.stream()
                .allMatch(
                    count -> count.value(fragment) instanceof Long rows && rows <= MAX_SHORT_ROWS);
    if (match == null) {
      return new Run(null, isShort && isOfShortVectors((PhysicalPlan.VectorSearch) plan));
    }
    CompiledMatch.Bound bound = match.bind(fragment);
    TextReader.Prepared query = bound.prepared(coordinator);
    QueryWeights weights = query.weights();
    return new Run(
        new WeightedQuery(bound.index().id(), bound.query().among(null), weights.values(), query),
        isShort && weights.readsAtMost(MAX_SHORT_POSTINGS));
  }

  private static boolean isOfShortVectors(PhysicalPlan.VectorSearch search) {
    return search.accuracyPercent() < 100
        && search.table().columns().get(search.vectorColumn()).type().precision()
            <= MAX_SHORT_DIMENSION;
  }
}
