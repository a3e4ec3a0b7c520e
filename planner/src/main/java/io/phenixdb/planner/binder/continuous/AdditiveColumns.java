package io.phenixdb.planner.binder.continuous;

import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.truth;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.ContinuousAggregate.AdditiveColumn;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Derives the incremental update of a continuous aggregate: sums are added, minima compared, and an
 * average comes from a sum and a count in hidden columns. Used once.
 */
public final class AdditiveColumns {
  /** Aggregates of one argument by what their parts are merged with. */
  private static final Map<String, String> MERGED_BY =
      Map.of(
          "COUNT", "SUM",
          "SUM", "SUM",
          "MIN", "MIN",
          "MAX", "MAX",
          "BOOL_AND", "BOOL_AND",
          "BOOL_OR", "BOOL_OR",
          "PERCENTILE_AGG", "ROLLUP",
          "HYPERLOGLOG", "ROLLUP",
          "ROLLUP", "ROLLUP");

  /** Those that pick a value, by what finds the key that they pick it by. */
  private static final Map<String, String> PICKED_BY =
      Map.of(
          "FIRST", "MIN",
          "MIN_BY", "MIN",
          "ARG_MIN", "MIN",
          "LAST", "MAX",
          "MAX_BY", "MAX",
          "ARG_MAX", "MAX");

  private final AggregateQuery query;
  private final Function<SqlNode, DataType> types;
  private final List<@Nullable String> parts = new ArrayList<>();
  private final List<@Nullable SqlNode> merges = new ArrayList<>();
  private boolean additive = true;

  private AdditiveColumns(AggregateQuery query, Function<SqlNode, DataType> types) {
    this.query = query;
    this.types = types;
  }

  /**
   * The columns of a query, then the hidden ones; empty when its buckets have to be recomputed.
   *
   * @param types tells the type of an aggregate over the sources
   */
  public static List<AdditiveColumn> of(AggregateQuery query, Function<SqlNode, DataType> types) {
    return new AdditiveColumns(query, types).find();
  }

  /** The parts of a query for a view that exists; empty if its columns cannot hold them. */
  public static List<AdditiveColumn> of(
      TableDefinition view, AggregateQuery query, Function<SqlNode, DataType> types) {
    List<AdditiveColumn> parts = of(query, types);
    boolean fits =
        parts.size() == Objects.requireNonNull(view.continuous()).additive().size()
            && view.columns().stream()
                .filter(column -> column.isHidden() && column.type().kind() == TypeKind.REAL)
                .map(column -> parts.get(view.ordinalOf(column.id())).part())
                .allMatch(part ->
                    part != null
                        && types.apply(StoredSql.expression(part)).kind() == TypeKind.REAL);
    return fits ? parts : List.of();
  }

  /** The query whose one column has the type of an aggregate over the sources. */
  public static SqlNode typeQuery(AggregateQuery query, SqlNode aggregate) {
    return query.where(truth(true), List.of(aggregate), List.of());
  }

  private List<AdditiveColumn> find() {
    List<SqlNode> items = query.items();
    List<Integer> keys = query.additiveKeys();
    if (!Rollups.groupsByKeys(query)) {
      return List.of();
    }
    for (int i = 0; i < items.size(); i++) {
      SqlNode item = items.get(i);
      boolean own = keys.contains(i) || (isKnown(item) && !name(item).equals("AVG"));
      parts.add(own ? CanonicalText.of(item) : null);
      merges.add(null);
    }
    for (int i = 0; i < items.size(); i++) {
      if (!keys.contains(i)) {
        SqlNode merge = Objects.requireNonNull(items.get(i).accept(new Merging()));
        merges.set(i, merge);
      }
    }
    return additive && (query.inner() == null || partsRollUp(keys))
        ? IntStream.range(0, parts.size())
            .mapToObj(i ->
                new AdditiveColumn(
                    parts.get(i),
                    merges.get(i) instanceof SqlNode merge ? CanonicalText.of(merge) : null))
            .toList()
        : List.of();
  }

  private boolean partsRollUp(List<Integer> keys) {
    return IntStream.range(0, parts.size())
        .filter(i -> !keys.contains(i))
        .mapToObj(parts::get)
        .filter(Objects::nonNull)
        .allMatch(part -> Rollups.mergedBy(query, StoredSql.expression(part)) != null);
  }

  /** The function that merges the results of an aggregate of one argument, or null. */
  static @Nullable String mergedBy(SqlNode aggregate) {
    return isKnown(aggregate) ? MERGED_BY.get(name(aggregate)) : null;
  }

  /** An aggregate without its FILTER. */
  static SqlNode bare(SqlNode node) {
    return node.getKind() == SqlKind.FILTER ? ((SqlCall) node).operand(0) : node;
  }

  static String name(SqlNode aggregate) {
    return ((SqlCall) bare(aggregate)).getOperator().getName().toUpperCase(Locale.ROOT);
  }

  private static boolean isKnown(SqlNode node) {
    if (!(bare(node) instanceof SqlCall call) || call.getFunctionQuantifier() != null) {
      return false;
    }
    return PICKED_BY.containsKey(name(call))
        ? call.operandCount() == 2
        : call.operandCount() == 1
            && (MERGED_BY.containsKey(name(call)) || name(call).equals("AVG"));
  }

  /** How an aggregate follows from parts. */
  private SqlNode merged(SqlNode aggregate) {
    SqlCall call = (SqlCall) bare(aggregate);
    String name = name(call);
    // Only over another view is it known that the summaries may come in any order.
    additive &= !name.equals("ROLLUP") || query.inner() != null;
    if (PICKED_BY.containsKey(name)) {
      String by = PICKED_BY.get(name);
      int key = merging(like(aggregate, by, call.operand(1)), by);
      int value = column(aggregate);
      merges.set(value, function(name, part(value), part(key)));
      return merge(value);
    }
    String mergedBy = MERGED_BY.get(name);
    if (mergedBy != null) {
      return merge(merging(aggregate, mergedBy));
    }
    SqlNode term = call.operand(0);
    if (types.apply(like(aggregate, "SUM", term)).kind() == TypeKind.REAL) {
      term = cast(term, DataType.DOUBLE);
    }
    SqlNode sum = merge(merging(like(aggregate, "SUM", term), "SUM"));
    SqlNode count = merge(merging(like(aggregate, "COUNT", call.operand(0)), "SUM"));
    DataType type = types.apply(aggregate);
    // The sum of integers would be divided as an integer.
    SqlNode dividend =
        type.kind() == TypeKind.DOUBLE || type.equals(DataType.NUMERIC) ? cast(sum, type) : sum;
    return cast(divided(dividend, call("nullif", count, number(0))), type);
  }

  private SqlNode merge(int column) {
    return Objects.requireNonNull(merges.get(column));
  }

  private static SqlNode part(int column) {
    return Trees.name("c" + column);
  }

  private static SqlNode function(String name, SqlNode... arguments) {
    return call(name.toLowerCase(Locale.ROOT), arguments);
  }

  /** Another aggregate over the same rows. */
  private static SqlNode like(SqlNode aggregate, String function, SqlNode argument) {
    SqlNode call = function(function, argument);
    return aggregate.getKind() == SqlKind.FILTER
        ? apply(SqlStdOperatorTable.FILTER, call, ((SqlCall) aggregate).<SqlNode>operand(1))
        : call;
  }

  /** The column that keeps an aggregate, which another one merges. */
  private int merging(SqlNode aggregate, String by) {
    int column = column(aggregate);
    SqlNode merge = function(by, part(column));
    if (by.equals("SUM")) {
      DataType type = types.apply(aggregate);
      // A sum that is rounded to REAL is too coarse to add to.
      additive &= type.isNumeric() && type.kind() != TypeKind.REAL;
      merge = type.isNumeric() ? cast(merge, type) : merge;
    }
    merges.set(column, merge);
    return column;
  }

  private int column(SqlNode aggregate) {
    String text = CanonicalText.of(aggregate);
    if (!parts.contains(text)) {
      parts.add(text);
      merges.add(null);
    }
    return parts.indexOf(text);
  }

  /** An item over parts; notes what cannot be computed from them. */
  private final class Merging extends SqlShuttle {
    private int found;

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (isKnown(call)) {
        found++;
        return merged(call);
      }
      int before = found;
      SqlNode visited = super.visit(call);
      // A function without a known aggregate in it may be an aggregate itself.
      additive &= found > before || !(call.getOperator() instanceof SqlFunction);
      return visited;
    }

    @Override
    public SqlNode visit(SqlIdentifier column) {
      additive = false;
      return column;
    }
  }
}
