package io.phenixdb.planner.collation;

import io.phenixdb.planner.function.TypedOperator;
import io.phenixdb.storage.catalog.Collation;
import org.apache.calcite.rel.type.RelDataType;

/** {@code text COLLATE name} in a bound query. {@link CollationRewriter} removes it. Immutable. */
public final class ExplicitCollation extends TypedOperator {
  private final Collation collation;

  /** The operator for a text of a type. */
  public ExplicitCollation(Collation collation, RelDataType type) {
    super("COLLATE " + collation.name(), type);
    this.collation = collation;
  }

  Collation collation() {
    return collation;
  }
}
