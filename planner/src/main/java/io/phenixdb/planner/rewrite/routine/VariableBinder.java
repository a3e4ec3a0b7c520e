package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.routine.CallProcedure;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.parser.statement.ExplainStatement;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Parses a statement of a routine, with a typed parameter in the place of each variable. The binder
 * may find that some of these names mean columns (see {@link VariableUse}); the statement is then
 * parsed and planned again. Confined to one statement.
 */
public final class VariableBinder {
  private final Variables variables;
  private final List<EmbeddedPlan.Binding> bindings = new ArrayList<>();
  private final Set<SqlParserPos> columns = new HashSet<>();
  private int knownColumns;
  private boolean wholeRows;

  /** A binder for the variables of a routine. */
  public VariableBinder(Variables variables) {
    this.variables = variables;
  }

  /** The tree of a statement. Definitions see no variables, as in PostgreSQL. */
  public SqlNode parse(String sql) {
    bindings.clear();
    knownColumns = columns.size();
    SqlNode plain = PhenixParser.parseStatement(sql);
    boolean binds =
        !(plain instanceof Statement)
            || plain instanceof CallProcedure
            || plain instanceof ExplainStatement
            || plain instanceof WithStatement
            || plain instanceof MergeStatement
            || plain instanceof RowLock
            || (plain instanceof CreateTable create && create.query() != null);
    if (!binds) {
      return plain;
    }
    SqlNode bound =
        PhenixParser.parseReplacing(
            sql,
            leaf ->
                leaf instanceof SqlIdentifier name && !columns.contains(name.getParserPosition())
                    ? value(name)
                    : leaf);
    return wholeRows ? new RowVariables().in(bound) : bound;
  }

  /** The variables of the parameters, in order. */
  public List<EmbeddedPlan.Binding> bindings() {
    return bindings;
  }

  /** Whether planning has found names that mean columns, so that its outcome does not count. */
  public boolean hasFoundColumns() {
    return columns.size() > knownColumns;
  }

  private SqlNode value(SqlIdentifier name) {
    List<String> names = name.isStar() ? name.names.subList(0, name.names.size() - 1) : name.names;
    return switch (names.isEmpty() ? null : variables.typeOf(names)) {
      case null -> name;
      case DeclaredType.Scalar scalar -> name.isStar() ? name : parameter(names, scalar, 0, name);
      case DeclaredType.Row row -> {
        wholeRows = true;
        yield RowVariables.row(
            row,
            name.isStar(),
            IntStream.range(0, row.fields().size())
                .mapToObj(i -> parameter(names, row, i, name))
                .toList(),
            parameter(names, row, EmbeddedPlan.Binding.PRESENT, name));
      }
    };
  }

  private SqlNode parameter(List<String> names, DeclaredType type, int field, SqlIdentifier name) {
    EmbeddedPlan.Binding binding = new EmbeddedPlan.Binding(List.copyOf(names), type, field);
    bindings.add(binding);
    // A cursor hides no column of its name.
    VariableConflict conflict =
        binding.valueType().equals(DataType.REFCURSOR)
            ? VariableConflict.USE_COLUMN
            : variables.conflict();
    SqlNode value =
        Trees.cast(
            new VariableUse(bindings.size() - 1, name, conflict, columns), binding.valueType());
    return type instanceof DeclaredType.Scalar scalar
            && scalar.reference() instanceof PostgresType reference
        ? Trees.call(ReferenceSqlType.NAME_FUNCTION, Trees.text(reference.typeName()), value)
        : value;
  }
}
