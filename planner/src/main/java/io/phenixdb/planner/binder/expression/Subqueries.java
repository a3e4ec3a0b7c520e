package io.phenixdb.planner.binder.expression;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Comparisons;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/** Binds the subqueries in expressions. Confined to one statement. */
final class Subqueries {
  private final ExpressionBinder binder;
  private final Expressions make;
  private final Algebra algebra;
  private final IdentityHashMap<SqlNode, Long> domains = new IdentityHashMap<>();

  Subqueries(ExpressionBinder binder) {
    this.binder = binder;
    this.make = binder.make();
    this.algebra = binder.algebra();
  }

  /** The one value of a query; NULL without a row, 21000 for several. */
  RexNode scalar(SqlNode query, Scope scope) {
    return RexSubQuery.scalar(oneColumn(query, scope));
  }

  /** The values of a query's one row. */
  List<RexNode> row(SqlNode query, Scope scope) {
    BoundQuery first = binder.query(query, scope);
    List<RexNode> values = new ArrayList<>();
    Supplier<RelNode> shared =
        first.columns().size() == 1
            ? null
            : SharedRows.of(first.rel(), "row", "a subquery that is compared with a row", binder);
    for (int i = 0; i < first.columns().size(); i++) {
      /* Each subquery needs correlation variables of its own. */
      Relation rows =
          algebra.relation(
              shared != null
                  ? shared.get()
                  : i == 0 ? first.rel() : binder.query(query, scope).rel());
      values.add(RexSubQuery.scalar(algebra.project(rows, List.of(rows.column(i)), null)));
    }
    return values;
  }

  /** Whether a query has a row. Its select list is not computed. */
  RexNode exists(SqlNode query, Scope scope) {
    RelNode rows = binder.query(query, scope).rel();
    return RexSubQuery.exists(
        rows instanceof Project items
                && items.getProjects().stream().anyMatch(RexCall.class::isInstance)
            ? algebra.project(algebra.relation(items.getInput()), List.of(make.truth(true)), null)
            : rows);
  }

  /**
   * {@code ARRAY(query)}: an aggregate in the order of the query, so that it can be decorrelated.
   */
  RexNode array(SqlNode query, Scope scope) {
    RelNode rows = oneColumn(query, scope);
    int element = 0;
    if (rows instanceof Project project
        && project.getInput() instanceof Sort
        && project.getProjects().getFirst() instanceof RexInputRef field) {
      element = field.getIndex();
      rows = project.getInput();
    }
    RelCollation order = RelCollations.EMPTY;
    if (rows instanceof Sort sort) {
      order = sort.getCollation();
      rows = sort.fetch == null && sort.offset == null ? sort.getInput() : sort;
    }
    RelDataType type = make.arrayOf(rows.getRowType().getFieldList().get(element).getType());
    AggregateCall elements =
        Algebra.aggregateCall(
            AggregateOperator.of(AggregateFunction.ARRAY_AGG, make.type(type, true)),
            make.type(type, true),
            List.of(element),
            false,
            -1,
            order);
    RelNode array =
        LogicalAggregate.create(rows, List.of(), ImmutableBitSet.of(), null, List.of(elements));
    return make.call(ArrayFunction.ARRAY_OR_EMPTY, type, List.of(RexSubQuery.scalar(array)));
  }

  private RelNode oneColumn(SqlNode query, Scope scope) {
    BoundQuery bound = binder.query(query, scope);
    if (bound.columns().size() != 1) {
      throw StatementErrors.at(
          query, SqlState.SYNTAX_ERROR, "the subquery must return only one column");
    }
    domains.put(query, bound.columns().getFirst().domainId());
    return bound.rel();
  }

  /** The domain of the one column of a subquery that has been bound, or 0. */
  long domainOf(SqlNode query) {
    return domains.getOrDefault(query, 0L);
  }

  /** A comparison with any or all rows of a query. */
  RexNode quantified(
      List<RexNode> values, SqlKind comparison, boolean all, SqlNode query, Scope scope) {
    Relation rows = binder.relation(binder.query(query, scope));
    List<RexNode> left =
        values.size() == 1 && rows.ids().size() > 1
            ? Objects.requireNonNullElse(binder.rows().fields(values.getFirst()), values)
            : values;
    if (left.size() != rows.ids().size()) {
      throw StatementErrors.at(
          query,
          SqlState.SYNTAX_ERROR,
          "the subquery has too "
              + (left.size() < rows.ids().size() ? "many" : "few")
              + " columns");
    }
    /* Something holds for all rows if its opposite holds for none. */
    SqlKind some = all ? comparison.negateNullSafe() : comparison;
    if (some != SqlKind.EQUALS && left.size() > 1) {
      return ofRows(left, some, all, rows, query);
    }
    ImmutableList.Builder<RexNode> operands = ImmutableList.builder();
    List<RexNode> columns = new ArrayList<>();
    for (int i = 0; i < left.size(); i++) {
      Comparisons.Pair pair = comparable(some, left.get(i), rows.column(i), query);
      operands.add(pair.left());
      columns.add(pair.right());
    }
    RelNode right =
        columns.equals(rows.columns()) ? rows.rel() : algebra.project(rows, columns, null);
    RexNode any =
        some == SqlKind.EQUALS
            ? RexSubQuery.in(right, operands.build())
            : RexSubQuery.some(right, operands.build(), SqlStdOperatorTable.some(some));
    return all ? make.not(any) : any;
  }

  /** A binary value is sought among numbers by its text, which none of them has. */
  private Comparisons.Pair comparable(SqlKind kind, RexNode value, RexNode column, SqlNode place) {
    return kind == SqlKind.EQUALS
            && Expressions.typeOf(value).kind() == TypeKind.VARBINARY
            && Expressions.typeOf(column).isNumeric()
        ? new Comparisons.Pair(
            binder.coercion().convert(value, DataType.VARCHAR),
            binder.coercion().convert(column, DataType.VARCHAR))
        : binder.comparisons().comparable(kind, value, column, place);
  }

  /** Calcite compares rows by equality alone. The greatest result counts: FALSE, NULL, TRUE. */
  private RexNode ofRows(
      List<RexNode> left, SqlKind some, boolean negated, Relation rows, SqlNode place) {
    RexNode holds = binder.comparisons().compare(some, left, rows.columns(), place);
    RexNode any =
        RexSubQuery.in(
            algebra.project(rows, List.of(holds), null), ImmutableList.of(make.truth(true)));
    return negated ? make.not(any) : any;
  }
}
