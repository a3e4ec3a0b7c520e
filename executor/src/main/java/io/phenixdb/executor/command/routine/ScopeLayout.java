package io.phenixdb.executor.command.routine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names that a scope has declared so far, each with its position. Scopes that have declared the
 * same names in the same order have the same layout object, like the hidden classes of JavaScript
 * engines, so a {@link Slot} looks its name up once for all calls. Confined to the session.
 */
final class ScopeLayout {
  private enum Kind {
    SCOPE,
    SCALAR,
    ROW
  }

  /** The layout of the scope around it, or null. */
  final @Nullable ScopeLayout outer;

  /** What may qualify its names. */
  final String label;

  /** The number of its variables. The last one was declared by this layout. */
  final int size;

  private final @Nullable ScopeLayout previous;
  private final Kind kind;
  private final String name;
  private final List<ScopeLayout> successors = new ArrayList<>(1);

  /** The layout around the outermost scopes of a routine. */
  ScopeLayout() {
    this(null, Kind.SCOPE, "");
  }

  private ScopeLayout(@Nullable ScopeLayout before, Kind kind, String name) {
    this.kind = kind;
    this.name = name;
    this.previous = kind == Kind.SCOPE ? null : before;
    this.outer = previous == null ? before : previous.outer;
    this.label = previous == null ? name : previous.label;
    this.size = previous == null ? 0 : previous.size + 1;
  }

  /** The layout of an empty scope within this one. */
  ScopeLayout inner(String innerLabel) {
    return successor(Kind.SCOPE, innerLabel);
  }

  /** The layout after one more declaration. */
  ScopeLayout with(String variable, boolean isRow) {
    return successor(isRow ? Kind.ROW : Kind.SCALAR, variable);
  }

  private ScopeLayout successor(Kind wanted, String wantedName) {
    for (int i = 0; i < successors.size(); i++) {
      ScopeLayout known = successors.get(i);
      if (known.kind == wanted && known.name.equals(wantedName)) {
        return known;
      }
    }
    successors.add(new ScopeLayout(this, wanted, wantedName));
    return successors.getLast();
  }

  /** The position of the latest variable of a name; -1 if there is none of the wanted kind. */
  int positionOf(String variable, boolean mustBeRow) {
    for (ScopeLayout at = this; at != null && at.size > 0; at = at.previous) {
      if (at.name.equals(variable)) {
        return mustBeRow && at.kind != Kind.ROW ? -1 : at.size - 1;
      }
    }
    return -1;
  }
}
