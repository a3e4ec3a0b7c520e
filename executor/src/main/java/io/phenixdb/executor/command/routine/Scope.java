package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The variables of a block, a loop or a routine, within those around it. Confined to one call. */
final class Scope implements Variables, AutoCloseable {
  private static final Variable[] NONE = {};

  private final @Nullable Scope outer;

  private final VariableConflict conflict;
  private final Map<String, Rows> tables;
  private ScopeLayout layout;
  private Variable[] variables = NONE;

  /** What closes the cursor that each variable has opened last; null while there is none. */
  private @Nullable Map<String, Runnable> closers;

  /**
   * An outermost scope.
   *
   * @param tables the transition tables by their names
   */
  Scope(ScopeLayout layout, VariableConflict conflict, Map<String, Rows> tables) {
    this(null, layout, conflict, tables);
  }

  private Scope(
      @Nullable Scope outer,
      ScopeLayout layout,
      VariableConflict conflict,
      Map<String, Rows> tables) {
    this.outer = outer;
    this.layout = layout;
    this.conflict = conflict;
    this.tables = tables;
  }

  Scope inner(String label) {
    return new Scope(this, layout.inner(label), conflict, tables);
  }

  /** A scope without these variables, for the text of an EXECUTE. */
  Scope apart() {
    return outer != null
        ? outer.apart()
        : new Scope(requireNonNull(layout.outer).inner(""), VariableConflict.ERROR, tables);
  }

  ScopeLayout layout() {
    return layout;
  }

  /** A variable of the scope that lies some levels further out. */
  Variable variable(int depth, int position) {
    Scope scope = this;
    for (int i = 0; i < depth; i++) {
      scope = requireNonNull(scope.outer);
    }
    return scope.variables[position];
  }

  <T extends Variable> T declare(String name, T variable) {
    if (layout.size == variables.length) {
      variables = Arrays.copyOf(variables, 2 * variables.length + 4);
    }
    variables[layout.size] = variable;
    layout = layout.with(name, variable instanceof Variable.Fields);
    return variable;
  }

  /** Declares a variable of the type of its first value. */
  Variable.Scalar declare(String name, Value value) {
    return declare(name, new Variable.Scalar(name, value.type(), value.boxed()));
  }

  /** The variable or field that a name means; 42601 when there is none. */
  Variable require(List<String> names) {
    return new Slot(names).require(this);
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
    return switch (new Slot(names).in(this)) {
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
      for (Variable variable : scope.variables) {
        if (variable instanceof Variable.Fields row) {
          action.accept(row);
        }
      }
    }
  }

  /** The block that declares a variable. */
  Scope declaring(String variable) {
    return outer == null || layout.positionOf(variable, false) >= 0
        ? this
        : outer.declaring(variable);
  }

  /** Runs an action when the block that declares a variable ends. */
  void atEndOf(String variable, Runnable closer) {
    Scope block = declaring(variable);
    if (block.closers == null) {
      block.closers = new HashMap<>();
    }
    block.closers.put(variable, closer);
  }

  /** Closes its cursors. */
  @Override
  public void close() {
    if (closers != null) {
      closers.values().forEach(Runnable::run);
    }
  }
}
