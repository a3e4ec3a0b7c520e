package io.phenixdb.planner.collation;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * The collation of an expression, and how it got it.
 *
 * @param collation null for the default, and where two implicit collations conflict
 */
record Derivation(Strength strength, @Nullable Collation collation) {
  static final Derivation DEFAULT = new Derivation(Strength.DEFAULT, null);

  /** From the weakest to the strongest. */
  enum Strength {
    DEFAULT,
    IMPLICIT,
    CONFLICT,
    EXPLICIT
  }

  /** That of a column. */
  static Derivation implicit(@Nullable Collation collation) {
    return collation == null ? DEFAULT : new Derivation(Strength.IMPLICIT, collation);
  }

  /** That of a query's result column, where it is read again. */
  Derivation ofResult() {
    return strength == Strength.EXPLICIT ? implicit(collation) : this;
  }

  /** That of an operation on two texts; 42P21 for two explicit collations. */
  Derivation combine(Derivation other) {
    if (strength != other.strength || equals(other)) {
      return strength.compareTo(other.strength) >= 0 ? this : other;
    }
    if (strength == Strength.EXPLICIT) {
      throw new DatabaseException(
          SqlState.COLLATION_MISMATCH,
          "collation mismatch between explicit collations "
              + requireNonNull(collation).name().name()
              + " and "
              + requireNonNull(other.collation).name().name());
    }
    return new Derivation(Strength.CONFLICT, null);
  }

  /** The collation whose keys give the order; null where the bytes do; 42P22 after a conflict. */
  @Nullable Collation forOrder() {
    if (strength == Strength.CONFLICT) {
      throw new DatabaseException(
          SqlState.INDETERMINATE_COLLATION,
          "could not determine which collation to use; write a COLLATE clause");
    }
    return collation != null && collation.isLinguistic() ? collation : null;
  }

  /** The collation whose keys decide equality; null where the bytes do. */
  @Nullable Collation forEquality() {
    Collation order = forOrder();
    return order == null || order.deterministic() ? null : order;
  }
}
