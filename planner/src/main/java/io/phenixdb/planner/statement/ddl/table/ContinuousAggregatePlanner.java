package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.ContinuousRefresh;
import io.phenixdb.parser.ddl.TierStep;
import io.phenixdb.planner.binder.continuous.AdditiveColumns;
import io.phenixdb.planner.binder.continuous.AggregateQuery;
import io.phenixdb.planner.plan.physical.RepeatableRows;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.ContinuousAggregate.AdditiveColumn;
import io.phenixdb.storage.catalog.ContinuousAggregate.Merging;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Makes a materialized view that is being created a continuous aggregate. Used once. */
public final class ContinuousAggregatePlanner {
  private final DdlScope scope;
  private final AggregateQuery query;

  /** Plans for a query with full names; 0A000 for one that cannot be kept up bucket by bucket. */
  public ContinuousAggregatePlanner(DdlScope scope, String sql) {
    this.scope = scope;
    this.query = AggregateQuery.of(sql, scope.context(), scope.queries());
  }

  /** Adds the hidden columns, and what the view follows. */
  public void plan(TableDraft draft, ContinuousRefresh refresh) {
    requireRepeatable();
    query.joinedTables().forEach(joined -> requireJoinable(joined, draft.name));
    List<AdditiveColumn> additive = parts();
    for (int i = draft.columns.size(); i < additive.size(); i++) {
      int id = draft.columns.stream().mapToInt(ColumnDefinition::id).max().orElse(0) + 1;
      draft.columns.add(partColumn(draft, additive, i, id));
    }
    ContinuousAggregate.Age every = length(refresh.every);
    if (every != null && (every.months() != 0 || every.micros() == 0)) {
      throw StatementErrors.at(
          refresh.every,
          SqlState.INVALID_ARGUMENT,
          "EVERY takes an interval of days, hours, minutes or seconds that is longer than 0");
    }
    ContinuousAggregate continuous =
        new ContinuousAggregate(
            scope.newId(),
            draft.columns.get(query.bucketOrdinal()).id(),
            query.sources(),
            additive,
            every == null ? 0 : every.micros(),
            length(refresh.finalAfter),
            refresh.finalAfter == null && refresh.finalBefore != null,
            additive.isEmpty() || hasOlderNodes() ? null : merging(query));
    draft.continuous = continuous;
    draft.unpopulated = false;
    for (ContinuousAggregate.Source read : continuous.sources()) {
      TableDefinition source = Objects.requireNonNull(scope.catalog().table(read.tableId()));
      AggregateRetention.requireKept(source, draft.definition(), query.tables().contains(source));
    }
  }

  /** Nodes of release 0.5.0 cannot read the late rows that writers store for a view. */
  private boolean hasOlderNodes() {
    return scope.catalog().stored().migration() < Catalog.LAST_MIGRATION;
  }

  private List<AdditiveColumn> parts() {
    return query.readsBuckets() && (hasOlderNodes() || !query.readsPlainColumns())
        ? List.of()
        : AdditiveColumns.of(query, this::type);
  }

  private static @Nullable Merging merging(AggregateQuery query) {
    if (!query.readsPlainColumns()) {
      return null;
    }
    return query.readsBuckets() ? Merging.THROUGH_VIEW : Merging.DIRECT;
  }

  private ColumnDefinition partColumn(
      TableDraft draft, List<AdditiveColumn> parts, int ordinal, int id) {
    SqlNode part = StoredExpression.of(draft.id, Objects.requireNonNull(parts.get(ordinal).part()));
    return new ColumnDefinition(id, "$part" + ordinal, type(part), true);
  }

  /** An additive view of an earlier release that merges late rows, if its query allows that. */
  public static TableDefinition mergingLateRows(TableDefinition view, DdlScope scope) {
    TableDraft draft = new TableDraft(view);
    draft.continuous =
        Objects.requireNonNull(view.continuous())
            .withMerging(merging(AggregateQuery.of(view, scope.context(), scope.queries())));
    return draft.definition();
  }

  /**
   * A view with this query, which has one more item than its own. All hidden columns are new,
   * because the rows that are not recomputed are never merged again.
   */
  public TableDefinition withColumn(TableDefinition view, String name, DataType type) {
    requireRepeatable();
    ContinuousAggregate old = Objects.requireNonNull(view.continuous());
    List<AdditiveColumn> additive =
        old.merging() == null && query.readsBuckets() ? List.of() : parts();
    TableDraft draft = new TableDraft(view);
    draft.query = query.sql();
    draft.columns.removeIf(ColumnDefinition::isHidden);
    draft.columns.add(new ColumnDefinition(ColumnPlanner.newId(scope), name, type, true));
    for (int i = draft.columns.size(); i < additive.size(); i++) {
      draft.columns.add(partColumn(draft, additive, i, ColumnPlanner.newId(scope)));
    }
    draft.continuous =
        old.withAdditive(old.merging() == null || query.readsPlainColumns() ? additive : List.of());
    return draft.definition();
  }

  /**
   * Refuses a TIERING clause of a continuous aggregate that would break its buckets, or those of
   * another.
   */
  public static void checkTiering(TableDefinition table, SqlNode clause, DdlScope scope) {
    if (!(table.continuous() instanceof ContinuousAggregate continuous)
        || !(table.tiering() instanceof TieringDefinition tiering)) {
      return;
    }
    ColumnDefinition bucket = table.columns().get(table.ordinalOf(continuous.bucketColumnId()));
    if (!table.columns().get(tiering.column()).equals(bucket)) {
      throw StatementErrors.unsupported(
          clause,
          "a continuous aggregate is tiered by its buckets",
          "write TIERING ON (" + bucket.name() + ")");
    }
    DdlScope unrestricted = scope.in(scope.context().unrestricted());
    for (TableDefinition view : scope.catalog().continuousAggregates()) {
      if (AggregateQuery.of(view, unrestricted.context(), unrestricted.queries())
          .joinedTables()
          .stream()
          .anyMatch(joined -> joined.id() == table.id())) {
        requireJoinable(table, view.name());
      }
    }
  }

  private static void requireJoinable(TableDefinition joined, QualifiedName view) {
    if (joined.continuous() != null && joined.retention() != null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the DELETE rule of %s would take rows out of the continuous aggregate %s, which joins it"
              .formatted(joined.name(), view));
    }
  }

  /**
   * A continuous aggregate with the sources and parts that its query has now. If its columns cannot
   * hold those parts, it recomputes its buckets.
   */
  public static TableDefinition withNewParts(TableDefinition view, DdlScope scope) {
    AggregateQuery query = AggregateQuery.of(view, scope.context(), scope.queries());
    ContinuousAggregate old = Objects.requireNonNull(view.continuous());
    List<AdditiveColumn> parts =
        old.additive().isEmpty()
            ? List.of()
            : AdditiveColumns.of(view, query, part -> type(part, query, scope));
    TableDraft draft = new TableDraft(view);
    draft.continuous = old.withSources(query.sources()).withAdditive(parts);
    return draft.definition();
  }

  private DataType type(SqlNode aggregate) {
    return type(aggregate, query, scope);
  }

  private static DataType type(SqlNode aggregate, AggregateQuery query, DdlScope scope) {
    SqlNode typed = AdditiveColumns.typeQuery(query, aggregate);
    return scope.queries().columns(typed).getFirst().type();
  }

  /** Rows that were computed yesterday must be those that would be computed today. */
  private void requireRepeatable() {
    for (SqlCall call : query.calls()) {
      if (call.getOperator() instanceof SqlFunction function
          && scope.catalog().functions().stream()
              .map(FunctionDefinition::name)
              .anyMatch(name -> name.name().equals(function.getName()))) {
        throw AggregateQuery.refused(
            "cannot call " + function.getName() + ", which can be replaced",
            "write what the function computes");
      }
    }
    for (TableDefinition table : query.tables()) {
      if (scope.queries().policies(table) != null) {
        throw AggregateQuery.refused(
            "cannot read " + table.name() + ", of which row policies hide rows",
            "create it as a user who sees all of them");
      }
    }
    if (!RepeatableRows.of(
        Verification.withAllRules(() -> scope.queries().query(query.overStoredRows()).plan()))) {
      throw AggregateQuery.refused(
          "depends on its tables alone, not on the moment, the session's time zone or chance",
          "name zones with AT TIME ZONE or as an argument of TIME_BUCKET, and leave conditions on"
              + " the present to the queries that read it");
    }
  }

  private static ContinuousAggregate.@Nullable Age length(@Nullable SqlNode interval) {
    if (interval == null) {
      return null;
    }
    TieringDefinition.Step age =
        TieringPlanner.step(new TierStep(interval.getParserPosition(), null, interval));
    if (age.afterMonths() < 0 || age.afterMicros() < 0) {
      throw StatementErrors.at(
          interval, SqlState.INVALID_ARGUMENT, "the interval must not be negative");
    }
    return new ContinuousAggregate.Age(age.afterMonths(), age.afterMicros());
  }
}
