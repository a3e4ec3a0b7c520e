package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Map;

/**
 * A planned statement of a routine.
 *
 * @param bindings where the value of each parameter comes from; the plan holds as long as these
 *     variables have the same types
 * @param tables the transition tables, which must keep their types too
 */
public record EmbeddedPlan(
    PlannedStatement statement, List<Binding> bindings, Map<String, DeclaredType.Row> tables) {
  public EmbeddedPlan {
    bindings = List.copyOf(bindings);
  }

  /**
   * A variable as a parameter.
   *
   * @param field the position of a field of a row, or {@link #WHOLE}
   */
  public record Binding(List<String> names, DeclaredType type, int field) {
    /** Stands for the variable itself in place of a field. */
    public static final int WHOLE = -1;

    /** The type of the value. */
    public DataType valueType() {
      return switch (type) {
        case DeclaredType.Scalar scalar -> scalar.type();
        // A record without a type is NULL.
        case DeclaredType.Row row when row.fields().isEmpty() -> DataType.VARCHAR;
        case DeclaredType.Row row ->
            field == WHOLE ? DataType.of(row.asValue()) : row.fields().get(field).type();
      };
    }
  }
}
