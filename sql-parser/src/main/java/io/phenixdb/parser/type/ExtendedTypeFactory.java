package io.phenixdb.parser.type;

import org.apache.calcite.rel.type.RelDataType;

/**
 * The additional methods that a type factory needs to resolve our type names. {@link
 * VectorTypeNameSpec} and {@link JsonTypeNameSpec} call it from {@code deriveType}.
 */
public interface ExtendedTypeFactory {

  /**
   * Returns the NOT NULL vector type.
   *
   * @param dimension the number of components, or {@link VectorTypeNameSpec#UNSPECIFIED_DIMENSION}
   *     where the text leaves it open (a cast of something that is no literal)
   */
  RelDataType createVectorType(int dimension, VectorElement element);

  /**
   * Returns the NOT NULL JSON type.
   *
   * @param ordered whether it is {@code JSONB}
   */
  RelDataType createJsonType(boolean ordered);
}
