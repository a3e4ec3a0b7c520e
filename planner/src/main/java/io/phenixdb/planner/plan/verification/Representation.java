package io.phenixdb.planner.plan.verification;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;

/** Tells whether a value keeps its meaning when it is read as another type. Stateless. */
public final class Representation {
  private Representation() {}

  /** Whether the types differ at most in limits, such as a length, or the value is always NULL. */
  public static boolean fits(DataType actual, DataType declared) {
    if (actual.kind() == TypeKind.NULL || actual.equals(declared)) {
      return true;
    }
    if (actual.component() instanceof DataType from
        && declared.component() instanceof DataType to) {
      return fits(from, to);
    }
    return actual.kind() == declared.kind()
        && actual.layout() == declared.layout()
        && actual.extension() == declared.extension()
        && (actual.kind() != TypeKind.DECIMAL || actual.scale() == declared.scale());
  }
}
