package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.type.ArraySqlType;

/**
 * The type VECTOR(dimension, element) inside the planner: an array of REAL NOT NULL with a
 * dimension.
 */
public final class VectorSqlType extends ArraySqlType {

  private final int dimension;
  private final VectorElement element;

  VectorSqlType(RelDataType component, int dimension, VectorElement element, boolean nullable) {
    super(component, nullable);
    this.dimension = dimension;
    this.element = element;
    computeDigest();
  }

  /** Number of components, or -1 where the text leaves it open. */
  public int dimension() {
    return dimension;
  }

  /** How a component is kept at rest. */
  public VectorElement element() {
    return element;
  }

  /**
   * The elements of what is computed from two vectors: 32-bit numbers unless both have the same
   * floating-point ones. What is kept as small integers or bits need not add up to them.
   */
  static VectorElement computed(VectorElement left, VectorElement right) {
    return left == VectorElement.FLOAT16 && right == VectorElement.FLOAT16
        ? VectorElement.FLOAT16
        : VectorElement.FLOAT32;
  }

  VectorSqlType withNullability(boolean nullable) {
    return new VectorSqlType(getComponentType(), dimension, element, nullable);
  }

  /** The storage type; 22000-class error when the dimension is open. */
  DataType dataType() {
    return DataType.vector(dimension, element);
  }

  @Override
  protected void generateTypeString(StringBuilder text, boolean withDetail) {
    text.append("VECTOR(").append(dimension).append(", ").append(element).append(')');
  }

  @Override
  public boolean deepEquals(@org.jspecify.annotations.Nullable Object other) {
    return other instanceof VectorSqlType that
        && that.dimension == dimension
        && that.element == element
        && that.isNullable() == isNullable();
  }

  @Override
  public int deepHashCode() {
    return java.util.Objects.hash(dimension, element, isNullable());
  }
}
