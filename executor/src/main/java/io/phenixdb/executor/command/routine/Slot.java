package io.phenixdb.executor.command.routine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A name in the text of a routine, with the place of its variable in the scopes of one layout.
 * Confined to the session.
 */
final class Slot {
  private final List<String> names;
  private @Nullable ScopeLayout layout;

  /** How many scopes lie between the name and its declaration. */
  private int depth;

  /** Negative if the name is no variable. */
  private int position;

  /** Null unless the name is that of a field of the variable. */
  private @Nullable String field;

  Slot(List<String> names) {
    this.names = names;
  }

  /** The variable or field that the name means, or null. */
  @Nullable Variable in(Scope scope) {
    if (scope.layout() != layout) {
      resolve(scope.layout());
    }
    if (position < 0) {
      return null;
    }
    Variable variable = scope.variable(depth, position);
    return field == null ? variable : ((Variable.Fields) variable).field(field);
  }

  /** The variable or field that the name means; 42601 when there is none. */
  Variable require(Scope scope) {
    Variable variable = in(scope);
    if (variable == null) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "\"" + String.join(".", names) + "\" is not a known variable");
    }
    return variable;
  }

  private void resolve(ScopeLayout innermost) {
    layout = innermost;
    depth = 0;
    for (ScopeLayout scope = innermost; scope != null; scope = scope.outer, depth++) {
      if (isIn(scope, 0)
          || (names.size() > 1 && names.getFirst().equals(scope.label) && isIn(scope, 1))) {
        return;
      }
    }
  }

  /** Looks for the parts of the name from one on among the variables of one scope. */
  private boolean isIn(ScopeLayout scope, int first) {
    int parts = names.size() - first;
    position = parts > 2 ? -1 : scope.positionOf(names.get(first), parts == 2);
    field = parts == 2 ? names.getLast() : null;
    return position >= 0;
  }
}
