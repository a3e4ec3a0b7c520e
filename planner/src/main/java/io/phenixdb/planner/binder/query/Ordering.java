package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.expression.TiedFetch;
import io.phenixdb.parser.vector.AccurateFetch;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.expression.WindowBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Binds ORDER BY, OFFSET and FETCH. Confined to one statement. */
final class Ordering {
  private static final int EXACT = 100;

  private final ExpressionBinder binder;
  private final Algebra algebra;
  private int accuracyPercent;

  /**
   * A query before it is sorted.
   *
   * @param rel has the outputs, followed by the ids of rows to lock and further sort keys
   * @param afterSort computes the outputs that wait for the sort and the limit
   */
  record Unordered(
      RelNode rel,
      List<BoundQuery.Output> outputs,
      List<RelFieldCollation> keys,
      Locking locking,
      UnaryOperator<RelNode> afterSort) {

    Unordered(RelNode rel, List<BoundQuery.Output> outputs, List<RelFieldCollation> keys) {
      this(rel, outputs, keys, Locking.none(), UnaryOperator.identity());
    }
  }

  Ordering(ExpressionBinder binder) {
    this.binder = binder;
    this.algebra = binder.algebra();
  }

  int accuracyPercent() {
    return accuracyPercent;
  }

  /** An order without the keys that repeat an earlier one. */
  static RelCollation collation(List<RelFieldCollation> keys) {
    Set<Integer> seen = new HashSet<>();
    return RelCollations.of(keys.stream().filter(key -> seen.add(key.getFieldIndex())).toList());
  }

  /** A query whose ORDER BY sees nothing but its result columns. */
  Unordered byOutputs(BoundQuery query, SqlNodeList orderList, Scope outer) {
    Relation rows = algebra.relation(query.rel());
    List<Column> columns =
        IntStream.range(0, rows.ids().size())
            .mapToObj(i -> new Column(query.names().get(i), rows.column(i)))
            .toList();
    SelectList list =
        new SelectList(
            columns.stream()
                .map(column ->
                    new SelectList.Item(
                        column.name(), column.value(), null, column.computed(), column.domainId()))
                .toList());
    List<RexNode> values = new ArrayList<>(rows.columns());
    List<RelFieldCollation> keys = new ArrayList<>();
    for (OrderKey key :
        list.order(
            orderList, outer.child(Namespace.of(new Source("", columns)), Clause.ROW), binder)) {
      if (!values.contains(key.value())) {
        values.add(key.value());
      }
      keys.add(key.at(values.indexOf(key.value())));
    }
    return new Unordered(
        values.size() == columns.size() ? query.rel() : algebra.project(rows, values, null),
        query.columns(),
        keys);
  }

  /** The sorted rows within their limits. */
  BoundQuery limited(
      Unordered query, @Nullable SqlNode offset, @Nullable SqlNode fetch, Scope outer) {
    Scope scope = outer.child(Namespace.EMPTY, Clause.LIMIT);
    RexNode skipped = count(offset, scope);
    RelNode rel = query.rel();
    RexNode limit = null;
    if (fetch instanceof TiedFetch tied) {
      rel = withTies(query, tied, skipped, scope);
    } else {
      limit = count(fetch instanceof AccurateFetch accurate ? noted(accurate) : fetch, scope);
    }
    if (query.locking().skips()
        && (fetch instanceof TiedFetch || readsColumn(skipped) || readsColumn(limit))) {
      query.locking().refuse("SKIP LOCKED and either WITH TIES or a limit from an outer row");
    }
    if (readsColumn(skipped) || readsColumn(limit)) {
      rel =
          numberedBetween(
              rel,
              query.keys(),
              skipped,
              limit,
              Objects.requireNonNull(fetch == null ? offset : fetch));
      skipped = null;
      limit = null;
    }
    RelCollation order = collation(query.keys());
    if (query.locking().locks()) {
      rel = query.locking().over(sorted(rel, order, null, null), query.outputs().size());
      order = RelCollations.EMPTY;
    }
    rel = sorted(rel, order, skipped, limit);
    rel = query.afterSort().apply(rel);
    int width = Math.max(1, query.outputs().size());
    if (rel.getRowType().getFieldCount() > width) {
      Relation rows = algebra.relation(rel);
      rel =
          algebra.project(
              rows,
              rows.columns().subList(0, width),
              query.outputs().isEmpty()
                  ? null
                  : query.outputs().stream().map(BoundQuery.Output::name).toList());
    }
    return new BoundQuery(rel, query.outputs());
  }

  private RelNode sorted(
      RelNode rows, RelCollation order, @Nullable RexNode offset, @Nullable RexNode limit) {
    return order.getKeys().isEmpty() && offset == null && limit == null
        ? rows
        : LogicalSort.create(rows, order, known(offset), known(limit));
  }

  /** A number of rows; null for none. */
  private @Nullable RexNode count(@Nullable SqlNode node, Scope scope) {
    RexNode count =
        node == null
            ? null
            : binder
                .coercion()
                .assign(binder.bind(node, scope), binder.make().type(DataType.BIGINT, false), node);
    return count == null || RexLiteral.isNullLiteral(count) ? null : count;
  }

  /** A sort takes literals and parameters; any other count becomes a subquery, computed once. */
  private @Nullable RexNode known(@Nullable RexNode count) {
    if (count == null
        || count instanceof RexDynamicParam
        || (count instanceof RexLiteral literal
            && literal.getValueAs(BigDecimal.class).signum() >= 0)) {
      return count;
    }
    return RexSubQuery.scalar(algebra.project(algebra.oneRow(), List.of(count), null));
  }

  /** The rows whose rank is at most the count plus the offset. */
  private RelNode withTies(
      Unordered query, TiedFetch fetch, @Nullable RexNode skipped, Scope scope) {
    if (query.keys().isEmpty()) {
      throw StatementErrors.at(
          fetch, SqlState.SYNTAX_ERROR, "WITH TIES needs ORDER BY, which says what a tie is");
    }
    RexNode count = count(fetch.count, scope);
    if (count == null) {
      throw StatementErrors.at(
          fetch, SqlState.INVALID_ARGUMENT, "the row count of WITH TIES cannot be NULL");
    }
    Relation rows = algebra.relation(query.rel());
    RexNode rank = ranking(WindowFunction.RANK, rows, query.keys());
    RexInputRef column = algebra.newColumn(rank.getType());
    RexNode last = skipped == null ? count : binder.call("+", fetch, count, skipped);
    return algebra
        .filter(
            algebra.extend(rows, Map.of(rank, column)),
            binder.comparisons().compare(SqlKind.LESS_THAN_OR_EQUAL, column, last, fetch))
        .rel();
  }

  /** Records the accuracy that a FETCH asks for; returns its count. */
  private SqlNode noted(AccurateFetch fetch) {
    SqlNode target = fetch.targetPercent;
    if (target instanceof SqlDynamicParam) {
      throw StatementErrors.unsupported(
          target, "TARGET ACCURACY must be a number, a parameter is not supported", null);
    }
    int percent = target instanceof SqlLiteral literal ? literal.intValue(false) : 0;
    if (target != null && (percent < 1 || percent > EXACT)) {
      throw StatementErrors.at(
          target,
          SqlState.INVALID_ARGUMENT,
          "TARGET ACCURACY " + percent + " is not between 1 and 100");
    }
    accuracyPercent =
        Math.max(accuracyPercent, fetch.accuracy == AccurateFetch.Accuracy.EXACT ? EXACT : percent);
    return fetch.count;
  }

  private RexNode ranking(WindowFunction function, Relation rows, List<RelFieldCollation> keys) {
    List<OrderKey> order =
        keys.stream()
            .map(key ->
                new OrderKey(
                    rows.column(key.getFieldIndex()),
                    key.getDirection().isDescending(),
                    key.nullDirection == RelFieldCollation.NullDirection.FIRST))
            .toList();
    return WindowBinder.ranking(binder.make(), function, List.of(), order);
  }

  private boolean readsColumn(@Nullable RexNode count) {
    return count != null && !algebra.columnsOf(List.of(count)).isEmpty();
  }

  /** Applies counts that depend on an outer row, as conditions on the number of each row. */
  private RelNode numberedBetween(
      RelNode input,
      List<RelFieldCollation> keys,
      @Nullable RexNode offset,
      @Nullable RexNode limit,
      SqlNode place) {
    Relation rows = algebra.relation(input);
    RexNode number = ranking(WindowFunction.ROW_NUMBER, rows, keys);
    RexInputRef column = algebra.newColumn(number.getType());
    RexNode none = binder.make().nullOf(DataType.BIGINT);
    RexNode wanted =
        binder.call(
            "$WITHIN_LIMIT",
            place,
            column,
            Objects.requireNonNullElse(offset, none),
            Objects.requireNonNullElse(limit, none));
    return algebra.filter(algebra.extend(rows, Map.of(number, column)), wanted).rel();
  }
}
