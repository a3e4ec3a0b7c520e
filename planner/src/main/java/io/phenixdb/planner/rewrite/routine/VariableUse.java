package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The parameter that stands for a routine's variable at one place of a statement. It keeps the name
 * as it was written, because only the binder knows whether a column has that name there.
 */
public final class VariableUse extends SqlDynamicParam {
  private final SqlIdentifier name;
  private final VariableConflict conflict;
  private final Set<SqlParserPos> columns;

  /**
   * A use of a variable.
   *
   * @param columns collects the places at which the name turns out to mean a column
   */
  VariableUse(int index, SqlIdentifier name, VariableConflict conflict, Set<SqlParserPos> columns) {
    super(index, name.getParserPosition());
    this.name = name;
    this.conflict = conflict;
    this.columns = columns;
  }

  /**
   * Lets a key of ORDER BY, GROUP BY or DISTINCT ON that is a bare name mean the result column of
   * that name, if there is one, and not a variable.
   */
  public static void yieldToResultColumn(SqlNode key, Supplier<List<String>> resultColumns) {
    if (key.getKind() == SqlKind.CAST
        && ((SqlCall) key).operand(0) instanceof VariableUse use
        && use.name.isSimple()
        && resultColumns.get().contains(use.name.getSimple())) {
      use.yieldToColumn();
    }
  }

  /** The name as it was written. */
  public SqlIdentifier name() {
    return name;
  }

  /** Whether the name is the variable, whichever columns are in scope. */
  public boolean hidesColumns() {
    return conflict == VariableConflict.USE_VARIABLE;
  }

  /**
   * Reports that a column in scope has the name too.
   *
   * @throws DatabaseException 42702 unless the routine lets columns hide variables
   */
  public void meetColumn() {
    if (conflict == VariableConflict.ERROR) {
      throw StatementErrors.at(
          name,
          SqlState.AMBIGUOUS_COLUMN,
          "column reference \"" + name + "\" is ambiguous",
          "it could be a variable or a column: qualify the name, or rename the variable");
    }
    yieldToColumn();
  }

  /** Has the statement planned again, with the name in the place of this parameter. */
  private void yieldToColumn() {
    columns.add(name.getParserPosition());
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new VariableUse(getIndex(), name, conflict, columns);
  }
}
