package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.RoutineVariables;
import io.phenixdb.planner.catalog.context.RoutineVariables.Parameter;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Decides between a column and a variable of the routine around the statement.
 *
 * @param context that of the text being bound, which has the variables
 * @param expressions binds an expression
 */
record VariableReferences(
    Supplier<PlanningContext> context, BiFunction<SqlNode, Scope, RexNode> expressions) {
  /** The column or the variable that a name means, or null. A star stands for the whole row. */
  @Nullable Column value(SqlIdentifier name, Supplier<@Nullable Column> column) {

    return choose(
        name,
        column,
        variables -> variables.value(parts(name)) instanceof Parameter value ? bound(value) : null);
  }

  /** The columns or the fields of a variable that {@code r.*} means, or null. */
  @Nullable List<Column> fields(SqlIdentifier star, Supplier<@Nullable List<Column>> columns) {
    return choose(
        star,
        columns,
        variables ->
            variables.fields(parts(star)) instanceof List<Parameter> fields
                ? fields.stream().map(this::bound).toList()
                : null);
  }

  private <T> @Nullable T choose(
      SqlIdentifier name,
      Supplier<@Nullable T> ofQuery,
      Function<RoutineVariables, @Nullable T> ofRoutine) {
    RoutineVariables variables = context.get().resolution().variables();
    if (variables == null) {
      return ofQuery.get();
    }
    SqlParserPos place = name.getComponentParserPosition(0);
    VariableConflict conflict =
        variables.conflict(name.names, place.getLineNum(), place.getColumnNum());
    if (conflict == VariableConflict.USE_VARIABLE && variables.has(parts(name))) {
      return ofRoutine.apply(variables);
    }
    T column = ofQuery.get();
    if (column == null) {
      if (variables.has(parts(name))) {
        context.get().note(names -> names.variables.put(name, parts(name)));
      }
      return ofRoutine.apply(variables);
    }
    if (conflict == VariableConflict.ERROR && variables.has(parts(name))) {
      throw StatementErrors.at(
          name,
          SqlState.AMBIGUOUS_COLUMN,
          "column reference \"" + name + "\" is ambiguous",
          "it could be a variable or a column: qualify the name, or rename the variable");
    }
    return column;
  }

  private Column bound(Parameter parameter) {
    SqlNode value = Trees.cast(Trees.parameter(parameter.index()), parameter.type());
    if (parameter.reference() instanceof PostgresType reference) {
      value = Trees.call(ReferenceSqlType.NAME_FUNCTION, Trees.text(reference.typeName()), value);
    }
    return new Column(parameter.name(), expressions.apply(value, Scope.root()));
  }

  private static List<String> parts(SqlIdentifier name) {
    return name.isStar() ? name.names.subList(0, name.names.size() - 1) : name.names;
  }
}
