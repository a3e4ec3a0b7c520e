package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The variables of a block, a loop or a routine, within those around it. Confined to one call. */
final class Scope implements Variables, AutoCloseable {
  private final @Nullable Scope outer;
  private final String label;
  private final VariableConflict conflict;
  private final Map<String, Rows> tables;
  private final Map<String, Variable> variables = new HashMap<>();

  /** What closes the cursor that each variable has opened last. */
  private final Map<String, Runnable> closers = new HashMap<>();

  /**
   * The outermost scope.
   *
   * @param label what may qualify its names
   * @param tables the transition tables by their names
   */
  Scope(String label, VariableConflict conflict, Map<String, Rows> tables) {
    this(null, label, conflict, tables);
  }

  private Scope(
      @Nullable Scope outer, String label, VariableConflict conflict, Map<String, Rows> tables) {
    this.outer = outer;
    this.label = label;
    this.conflict = conflict;
    this.tables = tables;
  }

  Scope inner(String innerLabel) {
    return new Scope(this, innerLabel, conflict, tables);
  }

  /** A scope without these variables, for the text of an EXECUTE. */
  Scope apart() {
    return new Scope("", VariableConflict.ERROR, tables);
  }

  <T extends Variable> T declare(String name, T variable) {
    variables.put(name, variable);
    return variable;
  }

  /** Declares a variable of the type of its first value. */
  Variable.Scalar declare(String name, Value value) {
    return declare(name, new Variable.Scalar(name, value.type(), value.boxed()));
  }

  /** The variable or field that a name means, or null. */
  @Nullable Variable find(List<String> names) {
    String first = names.get(0);
    boolean qualified = names.size() > 1;
    for (Scope scope = this; scope != null; scope = scope.outer) {
      Variable found = qualified ? scope.own(names) : scope.variables.get(first);
      if (found == null && qualified && first.equals(scope.label)) {
        found = scope.own(names.subList(1, names.size()));
      }
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private @Nullable Variable own(List<String> names) {
    Variable variable = variables.get(names.getFirst());
    if (names.size() == 1) {
      return variable;
    }
    return names.size() == 2 && variable instanceof Variable.Fields row
        ? row.field(names.getLast())
        : null;
  }

  /** The variable or field that a name means; 42601 when there is none. */
  Variable require(List<String> names) {
    Variable variable = find(names);
    if (variable == null) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "\"" + String.join(".", names) + "\" is not a known variable");
    }
    return variable;
  }

  Variable.Scalar cursor(String name) {
    if (require(List.of(name)) instanceof Variable.Scalar cursor
        && cursor.type().type().equals(DataType.REFCURSOR)) {
      return cursor;
    }
    throw new DatabaseException(
        SqlState.DATATYPE_MISMATCH, "variable \"" + name + "\" is not a cursor");
  }

  @Override
  public @Nullable DeclaredType typeOf(List<String> names) {
    return switch (find(names)) {
      case Variable.Scalar scalar -> scalar.type();
      case Variable.Fields row -> row.type();

      case null -> null;
    };
  }

  @Override
  public VariableConflict conflict() {
    return conflict;
  }

  @Override
  public Map<String, DeclaredType.Row> tables() {
    if (tables.isEmpty()) {
      return Map.of();
    }
    Map<String, DeclaredType.Row> types = new HashMap<>();
    tables.forEach((name, rows) -> types.put(name, rows.type()));
    return types;
  }

  /** Lets a plan read the transition tables. */
  void offerTables(ExecutionContext context) {
    tables.forEach((name, rows) -> context.setWorkingTable(name, rows.all()));
  }

  /** Visits the row variables of this scope and of those around it. */
  void forEachRow(Consumer<Variable.Fields> action) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      for (Variable variable : scope.variables.values()) {
        if (variable instanceof Variable.Fields row) {
          action.accept(row);
        }
      }
    }
  }

  /** The block that declares a variable. */
  Scope declaring(String variable) {
    return outer == null || variables.containsKey(variable) ? this : outer.declaring(variable);
  }

  /** Runs an action when the block that declares a variable ends. */
  void atEndOf(String variable, Runnable closer) {
    declaring(variable).closers.put(variable, closer);
  }

  /** Closes its cursors. */
  @Override
  public void close() {
    closers.values().forEach(Runnable::run);
  }
}
