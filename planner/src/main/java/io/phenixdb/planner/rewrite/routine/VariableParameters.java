package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.catalog.context.RoutineVariables;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan.Binding;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Gives each variable that the binder reads a parameter of the statement. Confined to one
 * statement.
 */
public final class VariableParameters implements RoutineVariables {
  private final Variables variables;
  private final List<Binding> bindings = new ArrayList<>();

  private final Set<Written> written = new HashSet<>();

  /** A name in an expression of the text, with the place of its first part. */
  private record Written(List<String> name, int line, int column) {}

  /** Parameters for the variables of a routine. */
  public VariableParameters(Variables variables) {
    this.variables = variables;
  }

  /** Notes a leaf of an expression while the statement is parsed, and returns it. */
  public SqlNode noteWritten(SqlNode leaf) {
    if (leaf instanceof SqlIdentifier name) {
      SqlParserPos place = name.getComponentParserPosition(0);
      written.add(new Written(name.names, place.getLineNum(), place.getColumnNum()));
    }
    return leaf;
  }

  /** The variables of the parameters, in order. */
  public List<Binding> bindings() {
    return bindings;
  }

  @Override
  public @Nullable Parameter value(List<String> name) {
    return variables.typeOf(name) instanceof DeclaredType type
        ? parameter(name.getLast(), new Binding(name, type, Binding.WHOLE))
        : null;
  }

  @Override
  public @Nullable List<Parameter> fields(List<String> name) {
    return variables.typeOf(name) instanceof DeclaredType.Row row && !row.fields().isEmpty()
        ? IntStream.range(0, row.fields().size())
            .mapToObj(i -> parameter(row.fields().get(i).name(), new Binding(name, row, i)))
            .toList()
        : null;
  }

  @Override
  public boolean has(List<String> name) {
    return variables.typeOf(name) != null;
  }

  /** A name that the planner has added to the statement, such as that of a row id, is a column. */
  @Override
  public VariableConflict conflict(List<String> name, int line, int column) {
    return written.contains(new Written(name, line, column)) && !isCursor(name)
        ? variables.conflict()
        : VariableConflict.USE_COLUMN;
  }

  /** A cursor hides no column of its name. */
  private boolean isCursor(List<String> name) {
    return name.size() == 1
        && variables.conflict() != VariableConflict.USE_COLUMN
        && variables.typeOf(name) instanceof DeclaredType.Scalar scalar
        && scalar.type().equals(DataType.REFCURSOR);
  }

  private Parameter parameter(String name, Binding binding) {
    if (!bindings.contains(binding)) {
      bindings.add(binding);
    }
    return new Parameter(
        name,
        bindings.indexOf(binding),
        binding.valueType(),
        binding.type() instanceof DeclaredType.Scalar scalar ? scalar.reference() : null);
  }
}
