package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.storage.error.DatabaseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The names that the planner has looked up among the variables, including those that it did not
 * find. Its plan is valid in every scope that gives the same answers. Confined to the session.
 */
final class VariableReads {
  private final Map<List<String>, @Nullable DeclaredType> types = new HashMap<>();
  private final VariableConflict conflict;
  private boolean failed;

  VariableReads(VariableConflict conflict) {
    this.conflict = conflict;
  }

  /** The variables of a scope, whose lookups this records. */
  Variables recording(Scope scope) {
    return new Variables() {
      @Override
      public @Nullable DeclaredType typeOf(List<String> names) {
        try {
          DeclaredType type = scope.typeOf(names);
          types.put(List.copyOf(names), type);
          return type;
        } catch (DatabaseException e) {
          failed = true;
          throw e;
        }
      }

      @Override
      public VariableConflict conflict() {
        return scope.conflict();
      }

      @Override
      public Map<String, DeclaredType.Row> tables() {
        return scope.tables();
      }
    };
  }

  boolean holdIn(Scope scope) {
    try {
      return !failed
          && scope.conflict() == conflict
          && types.entrySet().stream()
              .allMatch(read -> Objects.equals(read.getValue(), scope.typeOf(read.getKey())));
    } catch (DatabaseException _) {
      return false; // Planning reports the missing field with its position.
    }
  }
}
