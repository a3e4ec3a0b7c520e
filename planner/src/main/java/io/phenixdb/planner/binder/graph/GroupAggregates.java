package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.expression.AggregateSyntax;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.jspecify.annotations.Nullable;

/**
 * Binds aggregates over group variables, as in {@code SUM(e.w)}. The search computes the plain
 * ones. Any other is a subquery over arrays of the elements' values, in the order of the path.
 */
record GroupAggregates(PatternContext context, PatternScope match) {
  private static final Map<String, AggregateFunction> PLAIN =
      Map.of(
          "COUNT", AggregateFunction.COUNT,
          "SUM", AggregateFunction.SUM,
          "AVG", AggregateFunction.AVG,
          "MIN", AggregateFunction.MIN,
          "MAX", AggregateFunction.MAX,
          "LISTAGG", AggregateFunction.LISTAGG,
          "STRING_AGG", AggregateFunction.LISTAGG,
          "ARRAY_AGG", AggregateFunction.ARRAY_AGG);

  /** The value of a call, or null if it is no aggregate over a group variable. */
  @Nullable RexNode bind(SqlCall call, Scope scope) {
    boolean aggregate =
        isAggregate(call)
            || context.binder().javaCalls().kindOf(call) == RegisteredFunction.Kind.AGGREGATE;
    List<ElementVariable> groups = aggregate ? groups(call, scope) : List.of();
    if (groups.isEmpty()) {
      return null;
    }
    if (groups.size() > 1) {
      throw StatementErrors.unsupported(
          call, "an aggregate over several variables of a path is not supported", null);
    }
    return plain(call, groups.getFirst(), scope) instanceof RexNode value
        ? value
        : overArrays(call, groups.getFirst(), scope);
  }

  static boolean isAggregate(SqlCall call) {
    return call.isA(Set.of(SqlKind.FILTER, SqlKind.WITHIN_GROUP))
        ? isAggregate(call.operand(0))
        : AggregateSyntax.isAggregate(call);
  }

  /** The group variables that an aggregate reads outside of other aggregates. */
  private List<ElementVariable> groups(SqlCall aggregate, Scope scope) {
    List<ElementVariable> groups = new ArrayList<>();
    for (SqlNode operand : aggregate.getOperandList()) {
      if (operand instanceof SqlCall inner
          && isAggregate(inner)
          && !AggregateSyntax.isAggregate(aggregate)) {
        groups.addAll(groups(inner, scope));
      } else if (operand != null) {
        for (SqlIdentifier name :
            Calls.find(operand, SqlIdentifier.class, call -> !isAggregate(call))) {
          if (context.pattern().element(name.names.getFirst()) instanceof ElementVariable element
              && element.group
              && match.declares(element.name, name, scope)) {
            groups.add(element);
          }
        }
      }
    }
    return groups.stream().distinct().toList();
  }

  /** Null unless the search can compute the aggregate. */
  private @Nullable RexNode plain(SqlCall call, ElementVariable group, Scope scope) {
    AggregateFunction function = PLAIN.get(call.getOperator().getName().toUpperCase(Locale.ROOT));
    boolean isList = function == AggregateFunction.LISTAGG;
    String separator =
        !isList
            ? null
            : call.operandCount() == 2 && call.operand(1) instanceof SqlCharStringLiteral literal
                ? literal.getValueAs(String.class)
                : "";
    if (function == null
        || call.operandCount()
            != (isList && call.getOperandList().getLast() instanceof SqlCharStringLiteral
                ? 2
                : 1)) {
      return null;
    }
    boolean distinct =
        call.getFunctionQuantifier() instanceof SqlLiteral quantifier
            && quantifier.getValueAs(SqlSelectKeyword.class) == SqlSelectKeyword.DISTINCT;
    SqlNode argument = call.operand(0);
    if (argument instanceof SqlIdentifier variable
        && variable.isSimple()
        && function == AggregateFunction.COUNT
        && !distinct) {
      return count(group);
    }
    PatternScope each = PatternScope.ofEach(context, group, argument);
    RexNode bound =
        context
            .binder()
            .value(isList ? Assigned.to(DataType.VARCHAR, argument) : argument, each.inside(scope));
    ElementExpression value = ElementExpression.of(context, bound, each.withAnyValue(group, call));
    return value.given().isEmpty()
        ? output(
            group,
            function,
            distinct,
            value.inTables(group),
            separator,
            type(function, value.expression().type()))
        : null;
  }

  private RexNode count(ElementVariable group) {
    PatternLink link = link(group);
    return requireNonNull(link.path()).shape() == null
        ? match.values().length(link)
        : output(group, AggregateFunction.COUNT_ROWS, false, List.of(), null, DataType.BIGINT);
  }

  private RexNode overArrays(SqlCall call, ElementVariable group, Scope scope) {
    PatternScope each = PatternScope.ofEach(context, group, call);
    return RexSubQuery.scalar(
        context
            .selects()
            .bind(
                List.of(call),
                scope,
                each,
                () -> elements(each.withAnyValue(group, call), group, call))
            .rel());
  }

  /** One row for each element of a group, with the values that a scope has read. */
  private Relation elements(PatternScope each, ElementVariable group, SqlCall place) {
    List<RexNode> arrays = new ArrayList<>();
    for (PatternValue value : each.values().all()) {
      if (value.type().component() != null) {
        throw StatementErrors.unsupported(
            place, "this aggregate cannot read the arrays of a path's elements", null);
      }
      List<Step> steps = ElementExpression.inTables(context, value);
      arrays.add(
          output(
              group,
              AggregateFunction.ARRAY_AGG,
              false,
              steps,
              null,
              type(AggregateFunction.ARRAY_AGG, value.type())));
    }
    return new Relation(
        context.binder().algebra().unnest(arrays, false),
        each.values().all().stream().map(value -> value.reference().getIndex()).toList());
  }

  private RexNode output(
      ElementVariable group,
      AggregateFunction function,
      boolean distinct,
      List<Step> values,
      @Nullable String separator,
      DataType type) {
    PathMember member = group.member;
    return match
        .values()
        .ofPath(
            link(group),
            new PathOutput.Aggregate(
                function,
                distinct,
                member == null ? Place.EDGE : member.place(),
                Set.of(member == null ? 0 : member.hop()),
                values,
                separator,
                type));
  }

  private DataType type(AggregateFunction function, DataType argument) {
    SqlNode value = Trees.nullOf(argument);
    SqlNode call =
        function == AggregateFunction.LISTAGG
            ? Trees.call(function.name(), value, Trees.text(","))
            : Trees.call(function.name(), value);
    return context.planning().columns(SelectBuilder.select(call).build()).getFirst().type();
  }

  private PatternLink link(ElementVariable group) {
    ElementVariable edge = group.member instanceof PathMember member ? member.path() : group;
    return context.pattern().links().stream()
        .filter(link -> link.edge().equals(edge))
        .findFirst()
        .orElseThrow();
  }
}
