package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.expression.DistinctOn;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.expression.NamedWindows;
import io.phenixdb.planner.binder.expression.WindowBinder;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.search.HybridRanks;
import io.phenixdb.planner.binder.time.GapFilling;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.FixedScales;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Binds one SELECT. All clauses are bound over the columns of FROM first. Then the operators are
 * stacked in the standard's order: WHERE, grouping, gap filling, HAVING, windows, QUALIFY,
 * set-returning functions, DISTINCT.
 */
final class SelectBinder {
  private final QueryBinder queries;
  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Expressions make;
  private final SqlSelect select;
  private final Scope outer;
  private Locking locking = Locking.none();

  SelectBinder(QueryBinder queries, SqlSelect select, Scope outer) {
    this.queries = queries;
    this.binder = queries.expressions();
    this.algebra = binder.algebra();
    this.make = binder.make();
    this.select = select;
    this.outer = outer;
  }

  /** The select list as expressions over one row of FROM, without aggregates and windows. */
  BoundQuery rowExpressions() {
    FromBinder.Bound from = new FromBinder(queries, outer).bind(select.getFrom());
    SelectList list =
        SelectList.bind(select.getSelectList(), outer.child(from.names(), Clause.ROW), binder);
    return new BoundQuery(
        algebra.project(
            from.rows(),
            list.values().stream().map(binder.coercion()::resolved).toList(),
            list.names()),
        outputs(list, false));
  }

  /**
   * The rows, and the keys to sort them by.
   *
   * @param open whether string literals and parameters among the items may stay untyped
   */
  Ordering.Unordered bind(SqlNodeList orderList, HybridRanks.Page page, boolean open) {
    HybridRanks.resolve(select, orderList, page, new TableNames(binder, outer));
    locking = queries.locking(select, page.offset() != null || page.limit() != null);
    FromBinder.Bound from =
        new FromBinder(queries, outer, alias -> mayReadRow(alias, orderList), locking)
            .bind(select.getFrom());
    return bind(from.names(), Scope.Fallback.NONE, from::rows, orderList, open);
  }

  /** False if the query cannot read the whole row of an item of FROM, whose name it has once. */
  private boolean mayReadRow(String alias, SqlNodeList orderList) {
    return Stream.concat(Calls.names(select).stream(), Calls.names(orderList).stream())
            .filter(name -> !name.isStar() || !select.getSelectList().contains(name))
            .filter(name ->
                (name.isStar() ? name.names.getFirst() : name.names.getLast()).equals(alias))
            .count()
        > 1;
  }

  /** The select list over the variables of a graph pattern, whose rows are made afterwards. */
  Ordering.Unordered bind(Scope.Variables variables, Supplier<Relation> rows) {
    return bind(variables.names(), variables, rows, SqlNodeList.EMPTY, false);
  }

  private Ordering.Unordered bind(
      Namespace names,
      Scope.Fallback fallback,
      Supplier<Relation> from,
      SqlNodeList orderList,
      boolean open) {
    Scope scope =
        outer
            .child(
                Grouping.hasSets(select.getGroup()) ? names.nullable(make.types()) : names,
                Clause.SELECT)
            .with(fallback);
    NamedWindows.define(select.getWindowList(), scope.level());
    GapFilling gaps = GapFilling.begin(select, Grouping.hasSets(select.getGroup()), binder, scope);
    SelectList written = SelectList.bind(select.getSelectList(), scope, binder);
    Relation rows = from.get();
    RexNode where = condition(select.getWhere(), outer.child(names, Clause.WHERE), "WHERE");
    rows = algebra.filter(rows, where);

    Grouping grouping = new Grouping(binder, scope);
    grouping.bindKeys(select.getGroup(), written);
    SelectList list = grouping.withOwnKeys(written);
    boolean grouped =
        select.getGroup() != null
            || select.getHaving() != null
            || !scope.level().aggregates().isEmpty();
    Scope aliased =
        list.visibleIn(
            scope,
            column -> !grouped || grouping.keeps(column.value()),
            binder.relations().context());
    RexNode having = condition(select.getHaving(), aliased.in(Clause.HAVING), "HAVING");
    RexNode qualify =
        condition(
            DistinctOn.withoutKeys(select.getQualify()), aliased.in(Clause.QUALIFY), "QUALIFY");
    List<OrderKey> order = list.order(orderList, aliased.in(Clause.ORDER_BY), binder);
    List<RexNode> distinctOn =
        DistinctOn.keys(select.getQualify()).stream()
            .map(key -> list.key(key, "DISTINCT ON", aliased.in(Clause.ORDER_BY), binder))
            .toList();

    boolean staysOpen = open && !select.isDistinct();
    List<RexNode> values =
        list.values().stream()
            .map(value ->
                staysOpen && Untyped.of(value) != null
                    ? make.nullOf(DataType.VARCHAR)
                    : binder.coercion().resolved(value))
            .toList();
    Map<RexNode, RexInputRef> windows = scope.level().windows();
    Map<RexNode, RexInputRef> arrays = scope.level().arrays();
    if (!windows.isEmpty() || !arrays.isEmpty()) {
      locking.refuse(arrays.isEmpty() ? "window functions" : "set-returning functions");
    } else if (select.isDistinct() || !distinctOn.isEmpty()) {
      locking.refuse("DISTINCT");
    }
    if (grouped || !scope.level().aggregates().isEmpty()) {
      locking.refuse("GROUP BY and aggregates");
      rows = withElements(rows, grouping.takeArraysOfKeys(arrays));
      UnaryOperator<RexNode> ofGroups = grouping.over(rows);
      values = values.stream().map(ofGroups).toList();
      having = ofGroups.apply(having);
      qualify = ofGroups.apply(qualify);
      order = order.stream().map(key -> key.with(ofGroups.apply(key.value()))).toList();
      distinctOn = distinctOn.stream().map(ofGroups).toList();
      windows = rekeyed(windows, ofGroups);
      arrays = rekeyed(arrays, ofGroups);
      rows =
          gaps == null
              ? grouping.aggregate(rows)
              : gaps.filled(rows, where, ofGroups, grouping::aggregate);
      rows = algebra.filter(rows, having);
    }
    rows = algebra.filter(algebra.extend(rows, windows), qualify);
    if (distinctOn.isEmpty()) {
      rows = withElements(rows, arrays);
      order = select.isDistinct() ? order : order.stream().map(this::ofAnyScale).toList();
    } else if (readsAny(distinctOn, order, arrays) || order.isEmpty()) {
      rows = firstOfEach(withElements(rows, arrays), distinctOn, order);
    } else {
      rows = withElements(firstOfEach(rows, distinctOn, order), arrays);
    }
    return projected(rows, values, order, outputs(list, staysOpen), orderList);
  }

  /** A volatile key must stay the item that it repeats. */
  private OrderKey ofAnyScale(OrderKey key) {
    return RexUtil.isDeterministic(key.value()) && RexUtil.SubQueryFinder.find(key.value()) == null
        ? key.with(new FixedScales(binder.coercion()).ofAnyScale(key.value()))
        : key;
  }

  private RexNode condition(@Nullable SqlNode condition, Scope scope, String clause) {
    return condition == null ? make.truth(true) : binder.condition(condition, scope, clause);
  }

  static List<BoundQuery.Output> outputs(SelectList list, boolean open) {
    return list.items().stream()
        .map(item ->
            new BoundQuery.Output(
                item.name(),
                item.origin(),
                open && Untyped.of(item.value()) != null ? item.value() : null,
                item.computed(),
                item.domainId()))
        .toList();
  }

  private static Map<RexNode, RexInputRef> rekeyed(
      Map<RexNode, RexInputRef> columns, UnaryOperator<RexNode> rewrite) {
    Map<RexNode, RexInputRef> rewritten = new LinkedHashMap<>();
    columns.forEach((value, column) -> rewritten.put(rewrite.apply(value), column));
    return rewritten;
  }

  /** Set-returning functions run side by side; one that reads another's result runs after it. */
  private Relation withElements(Relation input, Map<RexNode, RexInputRef> arrays) {
    Relation rows = input;
    Map<RexNode, RexInputRef> pending = new LinkedHashMap<>(arrays);
    while (!pending.isEmpty()) {
      ImmutableBitSet missing = algebra.columnsOf(List.copyOf(pending.values()));
      List<RexNode> ready =
          pending.keySet().stream()
              .filter(array -> !algebra.columnsOf(List.of(array)).intersects(missing))
              .toList();
      Relation elements =
          new Relation(
              algebra.unnest(ready, false),
              ready.stream()
                  .map(array -> Objects.requireNonNull(pending.remove(array)).getIndex())
                  .toList());
      rows = algebra.join(rows, elements, JoinRelType.INNER, make.truth(true));
    }
    return rows;
  }

  /**
   * Set-returning functions run after DISTINCT ON unless its keys or the order need one. PostgreSQL
   * postpones them only for an ORDER BY.
   */
  private boolean readsAny(
      List<RexNode> keys, List<OrderKey> order, Map<RexNode, RexInputRef> arrays) {
    List<RexNode> read = Stream.concat(keys.stream(), order.stream().map(OrderKey::value)).toList();
    return algebra.columnsOf(read).intersects(algebra.columnsOf(List.copyOf(arrays.values())));
  }

  private Relation firstOfEach(Relation rows, List<RexNode> keys, List<OrderKey> order) {
    RexNode number = WindowBinder.ranking(make, WindowFunction.ROW_NUMBER, keys, order);
    RexInputRef column = algebra.newColumn(number.getType());
    return algebra.filter(
        algebra.extend(rows, Map.of(number, column)),
        binder.comparisons().compare(SqlKind.EQUALS, column, make.integer(1), select));
  }

  /** The items, the ids of the rows to lock, and the sort keys that are not among these. */
  private Ordering.Unordered projected(
      Relation rows,
      List<RexNode> values,
      List<OrderKey> order,
      List<BoundQuery.Output> items,
      SqlNodeList orderList) {
    List<RexNode> columns = new ArrayList<>(values);
    List<@Nullable String> names =
        new ArrayList<>(items.stream().map(BoundQuery.Output::name).toList());
    for (RexNode rowId : locking.rowIds(rows)) {
      columns.add(rowId);
      names.add(HiddenColumns.ROW_ID);
    }
    List<BoundQuery.Output> outputs =
        Stream.concat(items.stream(), locking.passed().stream()).toList();
    if (columns.isEmpty()) {
      /* Calcite's operators need a column, which no name refers to. */
      columns.add(make.truth(true));
      names.add(null);
    }
    List<RelFieldCollation> keys = new ArrayList<>();
    for (OrderKey key : order) {
      if (!columns.contains(key.value())) {
        if (select.isDistinct()) {
          throw StatementErrors.at(
              orderList,
              SqlState.INVALID_COLUMN_REFERENCE,
              "for SELECT DISTINCT, ORDER BY expressions must appear in the select list");
        }
        columns.add(key.value());
        names.add(null);
      }
      keys.add(key.at(columns.indexOf(key.value())));
    }
    if (!keys.isEmpty() && !select.isDistinct()) {
      VolatileOutputs postponed = new VolatileOutputs(binder, rows, columns, names, keys);
      if (!postponed.isEmpty()) {
        return new Ordering.Unordered(
            postponed.beforeSort(), outputs, keys, locking, postponed::afterSort);
      }
    }
    RelNode rel = algebra.project(rows, columns, names);
    return new Ordering.Unordered(
        select.isDistinct() ? Algebra.distinct(rel) : rel,
        outputs,
        keys,
        locking,
        UnaryOperator.identity());
  }
}
