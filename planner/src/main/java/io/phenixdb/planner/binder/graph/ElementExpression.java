package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.planner.logical.operator.ProbabilityCall;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * An expression that a search evaluates on the elements that it meets.
 *
 * @param expression over the values, followed by the given columns
 * @param given the columns of outer queries that it reads
 */
record ElementExpression(
    PatternContext context,
    Expression expression,
    List<PatternValue> values,
    List<RexInputRef> given) {

  /** Plans a bound expression over the values of a scope, of which there must be one at least. */
  static ElementExpression of(PatternContext context, RexNode bound, PatternScope scope) {
    Algebra algebra = context.binder().algebra();
    List<PatternValue> values = scope.values().all();
    List<RexInputRef> given =
        algebra.referencesIn(bound).stream()
            .filter(column -> !scope.definesAny(ImmutableBitSet.of(column.getIndex())))
            .toList();
    RexNode always = context.binder().make().truth(true);
    Relation row =
        Stream.concat(
                values.stream().map(PatternValue::sample),
                given.isEmpty() ? Stream.empty() : Stream.of(algebra.withoutRows(given)))
            .reduce((left, right) -> algebra.join(left, right, JoinRelType.INNER, always))
            .orElseThrow();
    // The filter ends the projections that make up the expression.
    Relation input = new Relation(LogicalFilter.create(row.rel(), always), row.ids());
    Expression expression =
        context.planning().rowExpression(algebra.project(input, List.of(bound), null));
    return new ElementExpression(context, expression, values, given);
  }

  /** Binds and plans an expression over some elements. */
  static ElementExpression bound(
      PatternContext context,
      List<ElementVariable> elements,
      SqlNode written,
      boolean isCondition) {
    PatternScope variables = PatternScope.insidePath(context, elements, written);
    var scope = variables.inside(context.outer());
    RexNode bound =
        isCondition
            ? context.binder().condition(written, scope, "WHERE")
            : context.binder().value(written, scope);
    return of(context, bound, variables.withAnyValue(elements.getFirst(), written));
  }

  /**
   * The expression for an element of one table.
   *
   * @param columns the ordinals that it reads, to which it adds
   */
  Expression inTable(int table, List<Integer> columns) {
    return ColumnPositions.replaced(
        expression, column -> inTable(context, values.get(column.index()), table, columns));
  }

  /**
   * The same for an expression that may read outer columns. It must be the last to add ordinals.
   *
   * @param outer the outer columns, which follow the ordinals; it adds to them too
   */
  Expression inTable(int table, List<Integer> columns, List<RexInputRef> outer) {
    List<Expression> own =
        values.stream().map(value -> inTable(context, value, table, columns)).toList();
    given.stream().filter(column -> !outer.contains(column)).forEach(outer::add);
    return ColumnPositions.replaced(
        expression,
        column ->
            column.index() < own.size()
                ? own.get(column.index())
                : new Expression.Column(
                    columns.size() + outer.indexOf(given.get(column.index() - own.size())),
                    column.type()));
  }

  /** The expression for each table that its element can be of. */
  List<Step> inTables(ElementVariable element) {
    return steps(element, this::inTable);
  }

  /** A value for each table that its element can be of. */
  static List<Step> inTables(PatternContext context, PatternValue value) {
    return steps(
        requireNonNull(value.element()),
        (table, columns) -> inTable(context, value, table, columns));
  }

  private static List<Step> steps(
      ElementVariable element, BiFunction<Integer, List<Integer>, Expression> inTable) {
    List<Step> steps = new ArrayList<>();
    for (int table : element.tables) {
      List<Integer> columns = new ArrayList<>();
      Expression value = inTable.apply(table, columns);
      steps.add(new Step(table, columns, value));
    }
    return steps;
  }

  static Expression inTable(
      PatternContext context, PatternValue value, int position, List<Integer> columns) {
    ElementVariable element = requireNonNull(value.element());
    TableDefinition table = context.tables().table(element.kind, position);
    if (value.in(position) instanceof SqlCall call
        && call.getOperator() instanceof ProbabilityCall probability
        && probability.measure() == EdgeMeasure.SHARE) {
      return overColumns(share(context, call, table, element.name), table, columns);
    }
    Expression planned = context.planning().expression(value.in(position), table, element.name);
    if (!planned.type().equals(value.type())) {
      planned =
          context
              .planning()
              .expression(Trees.cast(value.in(position), value.type()), table, element.name);
    }
    return overColumns(planned, table, columns);
  }

  /** The total is planned alone, because an expression with a subquery has no row id. */
  private static Expression share(
      PatternContext context, SqlCall call, TableDefinition table, String alias) {
    SqlNode alone =
        Trees.apply(
            call.getOperator(), call.operand(0), Trees.cast(Trees.number(1), DataType.DOUBLE));
    Expression.Call planned = (Expression.Call) context.planning().expression(alone, table, alias);
    List<Expression> arguments = new ArrayList<>(planned.arguments());
    arguments.set(
        arguments.size() - 1, context.planning().correlated(call.operand(1), table, alias));
    return new Expression.Call(planned.function(), arguments, planned.type());
  }

  /** An expression over a table's row, restated over a list of its ordinals, to which it adds. */
  static Expression overColumns(
      Expression expression, TableDefinition table, List<Integer> columns) {
    return ColumnPositions.moved(
        expression,
        column -> {
          // In a FROM item, the row id follows the columns.
          int ordinal = column == table.columns().size() ? ScanRequest.ROW_ID : column;
          if (!columns.contains(ordinal)) {
            columns.add(ordinal);
          }
          return columns.indexOf(ordinal);
        });
  }
}
