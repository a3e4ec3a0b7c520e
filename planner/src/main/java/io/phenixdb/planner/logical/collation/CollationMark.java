package io.phenixdb.planner.logical.collation;

import io.phenixdb.planner.logical.operator.TypedOperator;
import io.phenixdb.storage.catalog.Collation;
import org.apache.calcite.rel.type.RelDataType;

/** Gives a bound text a collation. {@link CollationRewriter} removes it. Immutable. */
public final class CollationMark extends TypedOperator {
  private final Derivation derivation;

  /**
   * The operator for a text of a type.
   *
   * @param explicit true for a COLLATE clause, false for the collation of a variable's type
   */
  public CollationMark(Collation collation, boolean explicit, RelDataType type) {
    super((explicit ? "COLLATE " : "COLLATED ") + collation.name(), type);
    this.derivation =
        new Derivation(
            explicit ? Derivation.Strength.EXPLICIT : Derivation.Strength.IMPLICIT, collation);
  }

  Derivation derivation() {
    return derivation;
  }
}
