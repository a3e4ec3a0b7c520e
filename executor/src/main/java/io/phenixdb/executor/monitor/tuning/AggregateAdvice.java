package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.planner.advisor.AggregateCandidate;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Recommends continuous aggregates for queries that group many rows by time. Thread-safe. */
record AggregateAdvice(HypotheticalPlans plans, Catalog catalog) {
  private static final int MIN_CALLS = 3;
  private static final int MIN_ROWS_READ_A_CALL = 10_000;

  /** The query must read so many times the rows that it returns. */
  private static final int MIN_REDUCTION = 10;

  /** The estimated time of reading a view: a fixed part, and a part for each row. */
  private static final double READ_NANOS = 100_000;

  private static final double READ_A_ROW_NANOS = 100;

  /** The estimated time that a view takes for each written row. */
  private static final double UPKEEP_NANOS = 200;

  /** The advice for a workload. Queries that lead to one view share a row. */
  Collection<Advice> of(List<Activity> workload, Runnable check) {
    Map<String, Advice> byQuery = new LinkedHashMap<>();
    Set<String> names = new HashSet<>();
    for (Activity activity : workload) {
      check.run();
      StatementSample sample = activity.statement().sample();
      if (sample != null
          && isWorthAView(activity)
          && AggregateCandidate.of(sample.sql()) instanceof AggregateCandidate candidate
          && view(activity, candidate, sample, names) instanceof TableDefinition view) {
        Advice advice = advice(activity, candidate, view, workload);
        if (advice.expectedSaving() > 0) {
          names.add(view.name().name());
          byQuery.merge(Objects.requireNonNull(view.query()), advice, AggregateAdvice::sum);
        }
      }
    }
    catalog.tables().values().stream()
        .filter(table -> table.continuous() != null)
        .forEach(view -> byQuery.remove(view.query()));
    return byQuery.values();
  }

  /** A view would show the rows that a policy hides. */
  private boolean isWorthAView(Activity activity) {
    return activity.calls() >= MIN_CALLS
        && activity.rowsReadPerCall() >= MIN_ROWS_READ_A_CALL
        && activity.counters().rowsRead() >= MIN_REDUCTION * activity.counters().rows()
        && activity.footprint().read().stream()
            .noneMatch(tableId -> catalog.rowPolicies().security(tableId).enabled());
  }

  private @Nullable TableDefinition view(
      Activity activity, AggregateCandidate candidate, StatementSample sample, Set<String> taken) {
    TableDefinition source =
        activity.footprint().read().stream()
            .max(Comparator.comparingDouble(plans::rows))
            .map(catalog::table)
            .orElse(null);
    if (source == null) {
      return null;
    }
    Function<String, QualifiedName> qualified =
        name -> new QualifiedName(source.name().schema(), name);
    String name =
        Naming.free(
            Naming.joined(source.name().name(), List.of(), "summary"),
            each ->
                taken.contains(each)
                    || catalog.table(qualified.apply(each)) != null
                    || catalog.view(qualified.apply(each)) != null);
    return plans.view(sql(qualified.apply(name), candidate.query()), sample.origin(), catalog);
  }

  private Advice advice(
      Activity activity, AggregateCandidate candidate, TableDefinition view, List<Activity> all) {
    long sourceId = Objects.requireNonNull(view.continuous()).timed().tableId();
    double saved =
        activity.nanos()
            - activity.calls() * READ_NANOS
            - activity.counters().rows() * READ_A_ROW_NANOS
            - Activity.rowsWritten(all, sourceId) * UPKEEP_NANOS;
    String filters =
        candidate.filters().isEmpty()
            ? ""
            : " with conditions on " + String.join(", ", candidate.filters());
    return Advice.ofTime(
        sql(view.name(), Objects.requireNonNull(view.query())),
        "read this view" + filters + " instead of: " + activity.description(),
        saved,
        Objects.requireNonNull(catalog.table(sourceId)).name(),
        false);
  }

  private static String sql(QualifiedName view, String query) {
    return "CREATE MATERIALIZED VIEW " + ObjectText.name(view) + " REFRESH CONTINUOUS AS " + query;
  }

  private static Advice sum(Advice first, Advice second) {
    return new Advice(
        first.statement(),
        first.reason(),
        first.expectedSaving() + second.expectedSaving(),
        first.unit(),
        first.table(),
        false);
  }
}
