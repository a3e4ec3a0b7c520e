package io.phenixdb.jdbc.value;

import java.sql.Types;
import org.jspecify.annotations.Nullable;

/**
 * The SQL type of a column or parameter as the driver knows it. The first four components give the
 * layout of its values.
 *
 * @param precision digits, length, fractional digits or dimension, as the kind has it; -1 for none
 * @param scale fractional digits of a DECIMAL
 * @param component element type of an ARRAY, else null
 * @param postgres how metadata describes the type
 */
public record ColumnType(
    ValueKind kind,
    int precision,
    int scale,
    @Nullable ColumnType component,
    PgType postgres,
    ValueStyle style) {
  public ColumnType {
    if ((kind == ValueKind.ARRAY) != (component != null)) {
      throw new IllegalArgumentException(kind + " with component " + component);
    }
  }

  /** A layout, described as the built-in type that has it. */
  public ColumnType(ValueKind kind, int precision, int scale, @Nullable ColumnType component) {
    this(
        kind,
        precision,
        scale,
        component,
        component == null ? PgType.of(kind, precision, scale) : component.postgres.arrayType(),
        ValueStyle.PLAIN);
  }

  /** A type without parameters. */
  public static ColumnType of(ValueKind kind) {
    return new ColumnType(kind, -1, 0, null);
  }

  /** This layout with another description, which also applies to the elements of an array. */
  public ColumnType as(PgType described, ValueStyle shown) {
    ColumnType element =
        component == null
            ? null
            : component.as(
                component.kind == ValueKind.ARRAY ? described : described.elementType(), shown);
    return new ColumnType(kind, precision, scale, element, described, shown);
  }

  /** The constant of {@code java.sql.Types}. */
  public int jdbcType() {
    // PostgreSQL calls a vector of bits a bit string.
    return kind == ValueKind.VECTOR && !style.pgjdbcClasses() ? Types.OTHER : postgres.jdbcType();
  }

  /** What {@code getColumnClassName} gives. */
  String className() {
    return style.pgjdbcClasses() ? postgres.className() : kind.javaClass().getName();
  }

  /** The class of the values in an array of this type. */
  Class<?> elementClass() {
    return style.pgjdbcClasses() ? postgres.elementClass() : kind.javaClass();
  }

  /** The element type of an array. */
  public ColumnType elementType() {
    ColumnType element = component;
    if (element == null) {
      throw new IllegalStateException("not an array: " + this);
    }
    return element;
  }

  /** The name that {@code getColumnTypeName} gives. */
  public String typeName() {
    return postgres.name();
  }
}
