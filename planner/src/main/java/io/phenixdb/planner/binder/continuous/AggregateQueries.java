package io.phenixdb.planner.binder.continuous;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.not;
import static io.phenixdb.planner.syntax.Trees.nullOf;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.truth;
import static io.phenixdb.planner.syntax.Trees.unionAll;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.rewrite.tiering.TierAge;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.AggregateInputs;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.ContinuousAggregate.AdditiveColumn;
import io.phenixdb.storage.catalog.StaleTable.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/**
 * The queries that read and refresh one continuous aggregate. Confined to one thread.
 *
 * <pre>{@code
 * current = stored rows of the buckets that are not stale UNION ALL fresh
 * fresh   = the query over the rows of the buckets that are stale
 * }</pre>
 *
 * <p>Where the view is additive, that holds for the buckets whose rows have changed. Those that
 * have only got more rows are merged from their stored rows and the query over the new rows. Final
 * buckets are merged in the same way with the query over the copies of late rows.
 */
public final class AggregateQueries {
  /** The schema of the {@link Part}s. */
  public static final String SCHEMA = "$continuous";

  /** What a continuous aggregate consists of. */
  public enum Part {
    /** The rows as of the last refresh. */
    STORED,
    /** Its {@link StaleTable}. */
    STALE,
    /** The rows that a refresh would write now. */
    FRESH,
    /** The rows that its query has now in all buckets, final or not. */
    WHOLE,
    /** The rows of its base table that wait to be merged into final buckets. */
    LATE;

    /** Its name in {@link #SCHEMA}. */
    public String name(TableDefinition view) {
      return name().toLowerCase(Locale.ROOT) + '_' + view.id();
    }

    /** Its full name. */
    public SqlIdentifier identifier(TableDefinition view) {
      return Trees.name(SCHEMA, name(view));
    }
  }

  private final TableDefinition view;
  private final ContinuousAggregate continuous;
  private final AggregateQuery query;
  private final SqlNode bucket;
  private final ContinuousAggregate.@Nullable Age finalAge;
  private final List<ColumnDefinition> lateColumns;

  /** The queries of a view. */
  public AggregateQueries(TableDefinition view, PlanningContext context, QueryPlanning planning) {
    this.view = view;
    this.continuous = Objects.requireNonNull(view.continuous());
    this.query = AggregateQuery.of(view, context, planning);
    this.bucket = column(query.bucketOrdinal());
    this.finalAge = AggregateRetention.finalAge(view, context.catalog());
    this.lateColumns =
        AggregateRetention.mayHaveFinalBuckets(view, context.catalog())
            ? AggregateInputs.lateColumns(view, context.catalog())
            : List.of();
  }

  /** The tables in the FROM of the view's query. */
  public List<TableDefinition> inputs() {
    return query.tables();
  }

  /** The rows that the view's query has now. */
  public SqlNode current() {
    List<SqlNode> shown = each(i -> !view.columns().get(i).isHidden(), this::column);
    return unionAll(
        List.of(
            select(shown)
                .from(part(Part.STORED))
                .where(not(isStale(bucket, Kind.EVERYTHING)))
                .build(),
            select(shown).from(part(Part.FRESH)).build()));
  }

  /** The rows of the stale buckets, with the hidden columns of the view too. */
  public SqlNode fresh() {
    if (continuous.additive().isEmpty()) {
      return recomputed(rowIsStale(Kind.EVERYTHING));
    }
    List<SqlNode> branches = new ArrayList<>();
    branches.add(
        select(each(this::isPart, this::column))
            .from(part(Part.STORED))
            .where(isStale(bucket, lateColumns.isEmpty() ? Kind.ADDED : Kind.LATE))
            .build());
    branches.add(query.where(rowIsStale(Kind.CHANGED), parts(), keys()));
    if (continuous.addsNewRows()) {
      branches.add(query.where(and(rowIsStale(Kind.ADDED), rowIsNew()), parts(), keys()));
    }
    if (!lateColumns.isEmpty()) {
      branches.add(query.over(part(Part.LATE), parts(), keys()));
    }
    return merging(unionAll(branches));
  }

  /** The rows of {@link Part#WHOLE}, with the hidden columns of the view too. */
  public SqlNode whole() {
    return continuous.additive().isEmpty()
        ? recomputed(truth(true))
        : merging(query.where(truth(true), parts(), keys()));
  }

  /** The rows of {@link Part#LATE}, with some columns of the base table. */
  public static SqlNode late(TableDefinition view, List<ColumnDefinition> columns) {
    List<SqlNode> values =
        columns.stream()
            .<SqlNode>map(column ->
                call(
                    "unnest",
                    call(
                        name("pg_catalog", "late_column"),
                        List.of(
                            name("late_values"),
                            number(column.id()),
                            cast(text("{}"), DataType.array(column.type()))))))
            .toList();
    return select(values)
        .from(Part.STALE.identifier(view))
        .where(isNotNull(name("late_values")))
        .build();
  }

  private SqlNode recomputed(SqlNode condition) {
    SqlSelect rows = query.where(condition);
    // A view that has stopped being additive still has the columns of its parts.
    view.columns().stream()
        .skip(rows.getSelectList().size())
        .forEach(column -> rows.getSelectList().add(nullOf(column.type())));
    return rows;
  }

  private boolean isPart(int ordinal) {
    return continuous.additive().get(ordinal).part() != null;
  }

  private List<String> partTexts() {
    return continuous.additive().stream()
        .map(AdditiveColumn::part)
        .filter(Objects::nonNull)
        .toList();
  }

  private List<SqlNode> parts() {
    return partTexts().stream().map(StoredSql::expression).toList();
  }

  /** The positions of the grouping keys among the {@link #parts}. */
  private List<Integer> keys() {
    return continuous.additive().stream()
        .filter(column -> column.merge() == null)
        .map(column -> partTexts().indexOf(column.part()))
        .toList();
  }

  private SqlNode merging(SqlNode parts) {
    return select(each(_ -> true, this::merged))
        .from(as(parts, "parts", each(this::isPart, i -> "c" + i)))
        .groupBy(each(i -> continuous.additive().get(i).merge() == null, this::merged))
        .build();
  }

  private SqlNode merged(int ordinal) {
    String merge = continuous.additive().get(ordinal).merge();
    return merge == null ? name("c" + ordinal) : StoredSql.expression(merge);
  }

  /** The statements of a refresh. */
  public Command.RefreshContinuous refresh(Command.RefreshContinuous.Extent extent) {
    List<SqlNode> all = each(_ -> true, this::column);
    SqlNode staleRows =
        select(name(HiddenColumns.ROW_ID))
            .from(part(Part.STORED))
            .where(isStale(bucket, Kind.EVERYTHING))
            .build();
    SqlNode insert =
        Trees.insert(
            view.name(),
            each(_ -> true, i -> view.columns().get(i).name()),
            select(all).from(part(Part.FRESH)).build());
    return new Command.RefreshContinuous(
        view,
        extent,
        StatementTree.of(staleRows),
        StatementTree.of(insert),
        StatementTree.of(select(lastRowId(), finalBefore()).build()),
        null);
  }

  private SqlNode lastRowId() {
    return !continuous.addsNewRows()
        ? nullOf(DataType.BIGINT)
        : select(call("max", name(HiddenColumns.ROW_ID)))
            .from(name(query.timed().table().name()), query.timed().alias())
            .where(rowIsNew())
            .build();
  }

  /** A bucket of times without a zone is final when it has its age in every zone. */
  private SqlNode finalBefore() {
    return finalAge == null
        ? nullOf(DataType.BIGINT)
        : query.ownBucketOf(
            new TierAge(finalAge.months(), finalAge.micros())
                .timeIn(query.time().type(), TieringDefinition.LAST_ZONE));
  }

  private SqlNode rowIsNew() {
    SqlNode next = call("coalesce", call("max", name("next_row_id")), number(1));
    return call(
        "is_new_row",
        name(query.timed().alias(), HiddenColumns.ROW_ID),
        select(next).from(part(Part.STALE)).build());
  }

  /** A condition on the time itself lets the scan skip blocks; of even buckets it is exact. */
  private SqlNode rowIsStale(Kind kind) {
    Buckets buckets = query.buckets();
    SqlNode time = name(query.timed().alias(), query.time().name());
    if (buckets.areEven()) {
      return within(time, kind, 0, buckets.length() - 1);
    }
    SqlNode exact = isStale(query.ownBucketOf(time), kind);
    return kind == Kind.ADDED
        ? exact
        : and(within(time, kind, buckets.margin(), buckets.length()), exact);
  }

  private SqlNode isStale(SqlNode start, Kind kind) {
    return within(start, kind, 0, 0);
  }

  private SqlNode within(SqlNode time, Kind kind, long earlier, long later) {
    SqlNode spans =
        call(
            "stale_spans",
            call("array_agg", name("kind")),
            call("array_agg", query.bucketOf(name("earliest"))),
            call("array_agg", query.bucketOf(name("latest"))),
            call("max", name("final_before")),
            number(kind.ordinal()),
            number(earlier),
            number(later));
    return call("within_spans", time, select(spans).from(part(Part.STALE)).build());
  }

  /** Something for each of some columns of the view. */
  private <T> List<T> each(IntPredicate wanted, IntFunction<T> ofOrdinal) {
    return IntStream.range(0, view.columns().size()).filter(wanted).mapToObj(ofOrdinal).toList();
  }

  private SqlNode part(Part part) {
    return part.identifier(view);
  }

  private SqlNode column(int ordinal) {
    return name(view.columns().get(ordinal).name());
  }
}
