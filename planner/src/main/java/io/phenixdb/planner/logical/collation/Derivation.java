package io.phenixdb.planner.logical.collation;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The collation of an expression, and how it got it.
 *
 * @param collation null for the default, and where two implicit collations conflict
 * @param fields of a row value; otherwise empty
 */
record Derivation(Strength strength, @Nullable Collation collation, List<Derivation> fields) {
  static final Derivation DEFAULT = new Derivation(Strength.DEFAULT, null);

  Derivation(Strength strength, @Nullable Collation collation) {
    this(strength, collation, List.of());
  }

  /** From the weakest to the strongest. */
  enum Strength {
    DEFAULT,
    IMPLICIT,
    CONFLICT,
    EXPLICIT
  }

  /** That of a column, a variable or a field of a type. */
  static Derivation of(DataType type) {
    if (type.row() instanceof RowType row) {
      return ofRow(row.types().stream().map(Derivation::of).toList());
    }
    return Collation.of(type) instanceof Collation own
        ? new Derivation(Strength.IMPLICIT, own)
        : DEFAULT;
  }

  /** That of a row of fields. */
  static Derivation ofRow(List<Derivation> fields) {
    return fields.stream().allMatch(DEFAULT::equals)
        ? DEFAULT
        : new Derivation(Strength.DEFAULT, null, fields);
  }

  /** That of a row's field. */
  Derivation field(int position) {
    return position < fields.size() ? fields.get(position) : DEFAULT;
  }

  /** A type with this collation. */
  DataType applyTo(DataType type) {
    if (type.row() instanceof RowType row) {
      return DataType.of(row.withTypes(i -> field(i).applyTo(row.fields().get(i).type())));
    }
    return Collation.apply(BuiltInCollations.DEFAULT.equals(collation) ? null : collation, type);
  }

  /** That of a query's result column, where it is read again. */
  Derivation ofResult() {
    return strength == Strength.EXPLICIT ? new Derivation(Strength.IMPLICIT, collation) : this;
  }

  /** That of an operation on two texts; 42P21 for two explicit collations. */
  Derivation combine(Derivation other) {
    int width = Math.max(fields.size(), other.fields.size());
    if (width > 0) {
      return ofRow(
          IntStream.range(0, width).mapToObj(i -> field(i).combine(other.field(i))).toList());
    }
    if (strength != other.strength || equals(other)) {
      return strength.compareTo(other.strength) >= 0 ? this : other;
    }
    if (strength == Strength.EXPLICIT) {
      throw new DatabaseException(
          SqlState.COLLATION_MISMATCH,
          "collation mismatch between explicit collations %s and %s"
              .formatted(
                  requireNonNull(collation).name().name(),
                  requireNonNull(other.collation).name().name()));
    }
    return new Derivation(Strength.CONFLICT, null);
  }

  /** The collations whose keys give the order; {@link #DEFAULT} where the bytes do. */
  Derivation forOrder() {
    return keeping(Collation::isLinguistic);
  }

  /** The collations whose keys decide equality; {@link #DEFAULT} where the bytes do. */
  Derivation forEquality() {
    return keeping(each -> !each.deterministic());
  }

  /** Whether values are compared as they are. */
  boolean isDefault() {
    return equals(DEFAULT);
  }

  /** 42P22 after a conflict. */
  private Derivation keeping(Predicate<Collation> needsKeys) {
    if (strength == Strength.CONFLICT) {
      throw new DatabaseException(
          SqlState.INDETERMINATE_COLLATION,
          "could not determine which collation to use; write a COLLATE clause");
    }
    return collation != null && needsKeys.test(collation)
        ? this
        : ofRow(fields.stream().map(field -> field.keeping(needsKeys)).toList());
  }
}
